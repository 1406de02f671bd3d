package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.CrossCheck;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict.CrossCheckRow;
import dev.rollcall.conformance.report.Verdict.ProofRow;
import dev.rollcall.conformance.report.Verdict.ProvedProperty;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.Problems;
import dev.rollcall.conformance.verify.jobs.ProofJob;
import dev.rollcall.conformance.verify.plan.SetPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proof stage on the spec of a room that admits one client at a time. */
@Tag("slow")
class ProofsTest {
  private static final String ROOM = """
      ---- MODULE Room ----
      EXTENDS FiniteSets, Naturals
      CONSTANTS Clients, None
      ASSUME None \\notin Clients
      VARIABLES holder, inside
      vars == <<holder, inside>>
      Init == holder = None /\\ inside = {}
      Enter(c) ==
        /\\ holder = None
        /\\ holder' = c
        /\\ inside' = inside \\cup {c}
      Leave(c) ==
        /\\ holder = c
        /\\ holder' = None
        /\\ inside' = inside \\ {c}
      Next == \\E c \\in Clients : Enter(c) \\/ Leave(c)
      Spec == Init /\\ [][Next]_vars
      TypeOK == holder \\in Clients \\cup {None} /\\ inside \\subseteq Clients
      HolderIsInside == \\A c \\in inside : c = holder
      RECURSIVE Size(_)
      Size(S) == IF S = {} THEN 0 ELSE 1 + Size(S \\ {CHOOSE c \\in S : TRUE})
      Few == Size(inside) <= 1
      ====
      """;
  private static final String CONFIGURATION = """
      SPECIFICATION Spec
      CONSTANTS
        Clients = {c1, c2}
        None = None
      INVARIANTS TypeOK HolderIsInside Few
      """;

  @TempDir
  private Path temp;

  @BeforeEach
  void write_a_spec_with_a_proof() throws IOException {
    write("Room.tla", ROOM);
    write("Room.cfg", CONFIGURATION);
    write("models.json", """
        {"models": [], "walks": [], "witnesses": [], "mutants": [],
         "proofs": [{"name": "Safety", "module": "Room", "cfg": "Room.cfg", "set": "quick", "left": ["Few"]}]}
        """);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(Files.createDirectories(temp.resolve("spec")).resolve(file), text);
  }

  private static VerifyOptions options(Path temp, boolean fresh) {
    return new VerifyOptions(temp.resolve("spec"), temp.resolve("traces"), temp.resolve("out"), ModelSet.FULL, 1, 1,
        "rollcall", false, fresh);
  }

  private JobFindings run(boolean fresh) {
    return run(temp, fresh);
  }

  private static JobFindings run(Path temp, boolean fresh) {
    VerifyOptions options = options(temp, fresh);
    try {
      Systems systems = new Systems(Map.of("room", new Implementation(Door.factory(), List.of())));
      JobScheduler jobs = new JobScheduler(Plan.choose(options, systems, List.of()), (stage, count) -> Progress.NONE,
          new Problems(false, problem -> {}));
      for (JobStage stage : JobStage.values()) {
        jobs.run(stage);
      }
      return jobs.findings();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private JobFindings.Proof proof() {
    return run(false).proofs().get(0);
  }

  @Test
  void a_successful_proof_is_cached_until_the_spec_changes() throws IOException {
    JobFindings first = run(false);
    assertThat(first.proofs()).singleElement().satisfies(proof -> {
      assertThat(proof.problems()).isEmpty();
      assertThat(proof.row().passed()).isTrue();
      assertThat(proof.row().formulas()).isPositive();
      assertThat(proof.row().hypotheses()).contains("Clients is a finite set of model values");
      assertThat(proof.row().properties()).startsWith(
          new ProvedProperty("TypeOK", "proved", ""), new ProvedProperty("HolderIsInside", "proved", ""));
      assertThat(proof.row().properties().get(2)).extracting(ProvedProperty::name, ProvedProperty::status)
          .containsExactly("Few", "left");
      assertThat(proof.row().crossCheck()).extracting(CrossCheckRow::result, CrossCheckRow::states)
          .containsExactly("complete", 3L);
      assertThat(proof.row().crossCheck().details()).map(line -> line.split(":", 2)[0])
          .containsExactly("translation check", "with Clients = {c1}", "with Clients = {c1, c2, c3}");
    });
    JobFindings second = run(false);
    assertThat(second.cached()).containsExactly("Safety");
    assertThat(second.proofs()).isEqualTo(first.proofs());
    assertThat(run(true).cached()).isEmpty();
    write("Room.tla", ROOM.replace("c = holder", "holder = c"));
    assertThat(run(false).cached()).isEmpty();
  }

  @Test
  void a_missing_guard_fails_the_proof_at_the_action_that_needs_it() throws IOException {
    write("Room.tla", ROOM.replace("  /\\ holder = None\n", ""));
    JobFindings.Proof proof = proof();
    assertThat(proof.row().passed()).isFalse();
    assertThat(proof.problems()).singleElement().asString().startsWith("Safety is not proved: after Enter(c = ")
        .contains(", HolderIsInside may not hold (Room.tla, line 18)\n", "rollcall prove Safety");
    assertThat(temp.resolve("out/counterexamples/Safety.Enter.HolderIsInside.18.itf.json")).isRegularFile();
    assertThat(run(false).cached()).isEmpty();
  }

  @Test
  void a_counterexample_to_induction_omits_the_variables_that_do_not_matter() throws IOException {
    write("Room.tla", ROOM.replace("  /\\ holder = None\n", "").replace("holder, inside", "holder, inside, light")
        .replace("inside = {}", "inside = {} /\\ light = TRUE")
        .replace("/\\ holder'", "/\\ light' = light /\\ holder'"));
    Problem problem = proof().problems().get(0);
    assertThat(problem.text()).contains("inside = ", "--infer").doesNotContain("light");
    assertThat(Path.of(problem.trace())).content().contains("light");
  }

  @Test
  void a_proof_fails_with_a_trace_if_tlc_refutes_one_of_its_unproved_properties() throws IOException {
    write("Room.tla", ROOM.replace("(inside) <= 1", "(inside) < 1"));
    JobFindings.Proof proof = proof();
    assertThat(proof.row().passed()).isFalse();
    assertThat(proof.row().proved()).isEmpty();
    assertThat(proof.mayBeCached()).isFalse();
    assertThat(proof.problems()).singleElement().asString()
        .startsWith("Safety is not proved: TLC finds that Few is violated after 1 step").endsWith("prove Safety");
    assertThat(temp.resolve("out/counterexamples/Safety.Few.itf.json")).isRegularFile();
  }

  @Test
  void a_proof_is_not_cached_if_cross_checking_it_with_tlc_timed_out() {
    Function<String, Boolean> isCached = result -> new JobFindings.Proof(
        new ProofRow("Safety", true, List.of(), 1, 1, new CrossCheckRow(result, 1, 1, "")), "", List.of(), List.of())
        .mayBeCached();
    assertThat(isCached.apply("bounded")).isTrue();
    assertThat(isCached.apply("timed_out")).isFalse();
  }

  @Test
  void the_model_names_in_the_cache_key_of_a_proof_are_sorted() {
    Set<String> covers = Set.of("f", "b", "Z", "ab", "a", "zz", "k");
    assertThat(new Manifest.Proof("Safety", "Room", "Room.cfg", ModelSet.QUICK, null, covers).toString())
        .contains("[Z, a, ab, b, f, k, zz]");
  }

  @Test
  void the_properties_that_a_proof_leaves_to_model_checking_must_match_the_list_in_the_manifest() throws IOException {
    String manifest = "{\"proofs\": [{\"name\": \"Safety\", \"module\": \"Room\", \"cfg\": \"Room.cfg\", "
        + "\"set\": \"quick\", \"left\": [%s]}]}";
    write("models.json", manifest.formatted("\"Few\""));
    assertThat(proof().problems()).isEmpty();
    write("models.json", manifest.formatted("\"TypeOK\""));
    assertThat(proof().problems()).hasSize(2).anySatisfy(problem -> assertThat(problem.text())
        .startsWith("Safety: Few is not proved, because it uses RECURSIVE Size"))
        .anySatisfy(problem -> assertThat(problem.text())
            .startsWith("Safety: TypeOK is proved now"));
  }

  @Test
  void a_non_inductive_cardinality_invariant_is_an_error_unless_the_manifest_lists_it() throws IOException {
    String manifest = "{\"proofs\": [{\"name\": \"Safety\", \"module\": \"Room\", \"cfg\": \"Room.cfg\", "
        + "\"set\": \"quick\", \"left\": [%s]}]}";
    write("Room.tla", ROOM.replace("Few == Size", "Few == Cardinality"));
    write("Room.cfg", CONFIGURATION.replace("HolderIsInside", ""));
    write("models.json", manifest.replace(", \"left\": [%s]", ""));
    assertThat(proof().row().passed()).isFalse();
    assertThat(proof().problems()).satisfiesExactly(
        problem -> assertThat(problem.text()).contains("after Enter(c = ", "TLC confirms this counterexample."),
        problem -> assertThat(problem.text()).startsWith("Safety: Few is not proved, because it counts")
            .doesNotContain("\"left\""));
    write("models.json", manifest.formatted("\"Few\""));
    assertThat(proof().problems()).isEmpty();
    write("Room.cfg", CONFIGURATION);
    assertThat(proof().problems()).isEmpty();
    assertThat(proof().row().proved()).contains("Few");
  }

  @Test
  void the_quick_set_checks_an_unlisted_liveness_property_beyond_its_usual_bound() throws IOException {
    write("Room.tla", ROOM.replace("====", "Empties == WF_vars(Next) => []<>(holder = None)\n===="));
    write("Room.cfg", "SPECIFICATION Spec INVARIANT TypeOK PROPERTY Empties CONSTANTS None = None Clients = {"
        + IntStream.range(0, 600).mapToObj(client -> "c" + client).collect(Collectors.joining(", ")) + "}");
    VerifyOptions options = options(temp, false);
    JobFindings.Proof proof = new ProofJob(options.files(), SetPolicy.of(ModelSet.QUICK), options.command())
        .run(new Manifest.Proof("Safety", "Room", "Room.cfg", ModelSet.QUICK), 1, shown -> {});
    assertThat(proof.problems()).isEmpty();
    assertThat(proof.row().crossCheck().transitions()).isGreaterThan(CrossCheck.QUICK_BOUND);
  }

  @Test
  void tlc_skips_the_proved_properties_in_a_model_to_which_the_proof_applies() throws IOException {
    String manifest =
        """
            {"models": [{"name": "Small", "system": "room", "module": "Room", "cfg": "Room.cfg", "set": "quick", "workers": 1,
                         "distinct": 3, "transitions": 4, "actions": {}, "depth": 2, "covering": false, "about": "",
                         "liveness": true, "faults": false, "mutants": false, "digest": "", "specHash": ""}],
             "proofs": [{"name": "Safety", "module": "Room", "cfg": "Room.cfg", "set": "quick", "left": ["Few"],
                         "covers": ["Small"]}]}
            """;
    write("models.json", manifest);
    assertThat(run(false).models()).singleElement().satisfies(model -> {
      assertThat(model.problems()).isEmpty();
      assertThat(model.row().properties()).containsExactly("Few");
    });
    // If the proof does not apply to the model, TLC checks all properties, including the proved ones.
    write("Room.tla", ROOM.replace("====", "Rush(c) == holder' = c /\\ inside' = inside \\cup {c}\n===="));
    write("Rush.cfg", CONFIGURATION + "CONSTANT Enter <- Rush\n");
    write("models.json", manifest.replaceFirst("Room.cfg", "Rush.cfg"));
    assertThat(run(false).models()).singleElement().satisfies(model -> {
      assertThat(model.problems().get(0).text())
          .startsWith("model Small: the proof Safety does not cover it: the next-state relation is not the one");
      assertThat(model.row().violated()).isEqualTo("HolderIsInside");
    });
    Files.delete(temp.resolve("spec/Rush.cfg"));
    write("models.json", manifest);
    // If the proof fails, TLC checks all properties and finds a trace to the violation.
    write("Room.tla", ROOM.replace("  /\\ holder = None\n", ""));
    assertThat(run(false).models().get(0).row().violated()).isEqualTo("HolderIsInside");
    write("models.json", manifest.replace("[\"Small\"]", "[\"Smal\"]"));
    assertThatThrownBy(() -> run(false)).hasMessageContaining("Safety covers Smal, which is not a model");
  }

  @Test
  void tlc_checks_the_rechecked_properties_also_in_a_covered_model() throws IOException {
    String manifest = """
        {"models": [{"name": "Room", "system": "room", "module": "Room", "conformance": false}],
         "proofs": [{"name": "Safety", "module": "Room", "cfg": "Room.cfg", "left": ["Few"], "covers": ["Room"],
                     "rechecked": ["%s"]}]}
        """;
    write("models.json", manifest.formatted("HolderIsInside"));
    assertThat(run(false).models()).singleElement().satisfies(model -> {
      assertThat(model.row().properties()).containsExactly("HolderIsInside", "Few");
      assertThat(model.row().skipped()).containsExactly("TypeOK");
    });
    write("models.json", manifest.formatted("Holder"));
    assertThatThrownBy(() -> run(false)).hasMessageContaining("Holder is not a property of Room.cfg");
  }

  @Test
  void a_spec_that_the_prover_cannot_translate_fails_the_proof() throws IOException {
    write("Room.tla", ROOM.replace("inside \\cup {c}", "LET RECURSIVE Same(_) Same(S) == Same(S) IN Same(inside)"));
    JobFindings.Proof proof = proof();
    assertThat(proof.row().passed()).isFalse();
    assertThat(proof.problems()).singleElement().asString()
        .startsWith("Safety cannot be proved: ").contains("RECURSIVE Same");
  }

  @Test
  void an_interrupted_proof_stops() {
    VerifyOptions options = options(temp, false);
    Manifest.Proof entry = Manifest.read(options.specDir()).proofs().get(0);
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> proofJob(options).run(entry, 2, shown -> {}))
          .isInstanceOf(IllegalStateException.class);
    } finally {
      Thread.interrupted();
    }
  }

  @Test
  void the_results_of_running_the_proofs_on_spec_mutants_are_cached() throws IOException {
    write("models.json", """
        {"proofs": [{"name": "Safety", "module": "Room", "cfg": "Room.cfg", "set": "quick", "left": ["Few"]}],
         "mutants": [{"name": "Enter.free", "drops": "holder = None", "module": "Room", "cfg": "Room.cfg",
                      "set": "quick", "violates": "HolderIsInside"}]}
        """);
    run(false);
    assertThat(run(false).cached()).containsExactly("Enter.free", "Safety", "proofs of mutants");
  }

  @Test
  void a_problem_is_reported_if_a_spec_mutant_unexpectedly_breaks_a_proof() {
    VerifyOptions options = options(temp, false);
    List<Manifest.Proof> proofs = Manifest.read(options.specDir()).proofs();
    Function<String, List<String>> run = unproved -> proofJob(options).run(proofs, List.of(new Manifest.Mutant(
        "Enter.free", "holder = None", null, null, "Room", "Room.cfg", ModelSet.QUICK, "HolderIsInside", unproved)),
        shown -> {}).problems().stream().map(Problem::text).toList();
    assertThat(run.apply("")).isEmpty();
    assertThat(run.apply("counts")).singleElement().asString()
        .startsWith("proof of mutant Enter.free: HolderIsInside may not hold after Enter, though ")
        .endsWith("rollcall mutants --prove Enter.free");
  }

  @Test
  void without_z3_on_the_class_path_a_proof_is_skipped_and_not_cached() throws Exception {
    assertThat(notRun(new WithoutZ3(false)).apply(temp)).startsWith("Z3 is not on the class path")
        .contains("add the dependency tools.aqua:z3-turnkey");
    try (Stream<Path> kept = Files.list(temp.resolve("out/kept"))) {
      assertThat(kept).isEmpty();
    }
  }

  @Test
  void each_skipped_proof_reports_that_the_native_z3_library_cannot_be_loaded() throws Exception {
    Function<Path, String> run = notRun(new WithoutZ3(true));
    String first = run.apply(temp);
    assertThat(first).startsWith("Z3's native library cannot be loaded (java.lang.UnsatisfiedLinkError: ")
        .contains("libz3", "glibc 2.34").doesNotContain("dependency");
    assertThat(run.apply(temp)).isEqualTo(first);
  }

  @SuppressWarnings("unchecked")
  private static Function<Path, String> notRun(ClassLoader loader) throws ReflectiveOperationException {
    return (Function<Path, String>) loader.loadClass(NotRun.class.getName()).getDeclaredConstructor().newInstance();
  }

  /** Runs the proof inside another class loader, and returns why it was skipped. */
  public static final class NotRun implements Function<Path, String> {
    @Override
    public String apply(Path temp) {
      return run(temp, false).proofs().get(0).notRun();
    }
  }

  /** Reloads the project's classes with Z3 broken: either its classes are missing or its native libraries are empty. */
  private static final class WithoutZ3 extends ClassLoader {
    private final boolean hasClasses;

    WithoutZ3(boolean hasClasses) {
      super(ProofsTest.class.getClassLoader());
      this.hasClasses = hasClasses;
    }

    @Override
    public InputStream getResourceAsStream(String name) {
      return name.contains("/libz3") ? InputStream.nullInputStream() : super.getResourceAsStream(name);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      boolean isOfZ3 = name.startsWith("com.microsoft.z3.");
      if (isOfZ3 && !hasClasses) {
        throw new ClassNotFoundException(name);
      } else if (!isOfZ3 && !name.startsWith("dev.rollcall.")) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? define(name) : loaded;
      }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
      Class<?> original = getParent().loadClass(name);
      try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] bytes = file.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length, original.getProtectionDomain());
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  private static ProofJob proofJob(VerifyOptions options) {
    return new ProofJob(options.files(), SetPolicy.of(options.set()), options.command());
  }
}
