package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.tlc.WalkResult;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code verify --exec} with variants of the Python example. The CI step {@code port} runs all of it. */
@Tag("slow")
class MembershipPortTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Path TRACES = Path.of("../traces");
  private static final Pattern GUARD = Pattern.compile("(?m)^( +)((?:self\\.)?require\\w*\\(.*)");
  private static final String SNAPSHOTS = "\"snapshots\":true";
  private static final String ON_RESET = "constants = request[\"constants\"]";
  private static final long DEFAULT_SEED = 1;

  @TempDir
  Path temp;
  private String example;

  @BeforeEach
  void readExample() throws IOException, InterruptedException {
    TestProcesses.assumeInstalled("python3");
    example = Files.readString(Path.of("../examples/membership.py"));
  }

  private String edited(String text, String replacement) {
    assertThat(example).containsOnlyOnce(text);
    return example.replace(text, replacement);
  }

  private String verify(int exit, String source, String arguments) throws IOException {
    Path program = Files.writeString(temp.resolve("port.py"), source);
    Stream<String> common = Stream.of("verify", "--quick", "--spec", SPEC.toString(), "--traces", TRACES.toString(),
        "--out", temp.toString(), "--exec", "python3 '" + program + "'", "--exec-timeout", "5m");
    CommandRun run = CommandRun.of(Stream.concat(common, Stream.of(arguments.split(" "))).toArray(String[]::new));
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
    return run.out() + run.err();
  }

  @Test
  void the_verdict_names_the_port_and_is_not_reused_after_an_edit() throws IOException {
    assertThat(verify(0, example, "QuickBystanders --details"))
        .contains("\nVERIFIED (port python3 ", "clones not run: optional", "ok   PrimaryResign")
        .contains("timing not run: this verdict assumes that a silent node's lease has expired")
        .doesNotContain("production");
    assertThat(temp.resolve("verdict.json")).content().contains("\"port\" : \"python3 ");

    String faulty = edited("require(self.doomed(t), \"too few failure votes\")", "");

    assertThat(verify(1, faulty, "QuickBystanders --details"))
        .contains("NOT VERIFIED (port python3 ", "Broken guard: Doomed(t)")
        .containsPattern("rollcall explore .* --exec .* QuickBystanders").doesNotContain("Java class");
  }

  @Test
  void a_replay_of_membership_names_the_optional_traces_that_it_leaves_out() throws IOException {
    assertThat(replay(0, edited(ON_RESET, ON_RESET + "; [int(node[1:]) for node in constants['Nodes']]")))
        .contains("ok   1 trace,", "CloneReplacesOriginal.itf.json not run: the port does not declare",
            "LongIdsAreDistinct.itf.json not run: the port fails on its reset");
  }

  @Test
  void a_wrong_step_or_a_crash_after_the_reset_to_long_ids_fails() throws IOException {
    String guard = "require(self.doomed(t)";

    assertThat(replay(1, edited(guard, guard + " and len(t) < 9"))).contains("FAIL 2 traces", "MarkNodeFailed");
    assertThat(replay(2, edited(guard, guard + " and int(t[1:])"))).contains("ValueError");
  }

  private String replay(int exit, String source) throws IOException {
    Path program = Files.writeString(temp.resolve("port.py"), source);
    Stream<String> options = Stream.of("replay", "--system", "membership", "--spec", SPEC.toString(), "--traces",
        TRACES.toString(), "--out", temp.toString(), "--exec", "python3 '" + program + "'", "--exec-timeout", "5m");
    Stream<String> traces = Stream.of("ActivationGivesUp", "CloneReplacesOriginal", "LongIdsAreDistinct",
        "SecondNodeJoins").map(name -> TRACES.resolve(name + ".itf.json").toString());
    CommandRun run = CommandRun.of(Stream.concat(options, traces).toArray(String[]::new));
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
    return run.out() + run.err();
  }

  @Test
  void an_optional_part_is_checked_if_the_port_declares_it() throws IOException {
    String source = edited(SNAPSHOTS, SNAPSHOTS + ",\"optional\":[\"mixed-clusters\"]");

    assertThat(verify(1, source, "QuickSettings --fail-fast")).contains("Broken guard: SettingsAgree(p)");
  }

  @Test
  void a_port_cannot_exempt_a_protocol_action_from_its_guards_in_any_model() throws IOException {
    String source = edited(ON_RESET,
        ON_RESET + "; ENVIRONMENT.update({'TakeOver': None} if len(constants['Nodes']) == 3 else {})");

    assertThat(verify(2, source, "QuickBystanders")).contains("the port lists TakeOver under \"environment\"");
    assertThat(temp.resolve("verdict.json")).content().contains("\"verified\" : false", "TakeOver", "port.py");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      "unobserved":["term"] | membership          | the port lists term under "unobserved"
      "optional":["votes"]  | membership          | allows only clones, mixed-clusters, twins
      "optional":["twins"]  | QuickClones         | needs a port that lists clones under "optional"
      "optional":[]         | LivenessQuick       | checks only the specification
      "optional":[]         | membership locks    | name membership or its models
      "optional":[]         | membership --accept | --accept has no effect on a port
      """)
  void a_run_that_would_claim_too_much_is_refused(String declaration, String arguments, String message)
      throws IOException {
    assertThat(verify(2, edited(SNAPSHOTS, SNAPSHOTS + "," + declaration), arguments)).contains(message);
  }

  /** One program has all mutants, so that TLC loads each model once. At a reset, it reads which guard to skip. */
  @Test
  void removing_any_guard_of_the_example_fails_a_trace_of_the_quick_set() throws IOException {
    Path removed = Files.writeString(temp.resolve("removed"), "");
    String source = edited(ON_RESET, ON_RESET + "; globals()['removed'] = open(sys.argv[1]).read()");
    List<MatchResult> guards = GUARD.matcher(source).results().toList();
    Path program = Files.writeString(temp.resolve("mutants.py"),
        GUARD.matcher(source).replaceAll(guard -> "$1if removed != '" + guard.start() + "': $2"));
    Manifest manifest = Manifest.read(SPEC);
    List<TraceSource> traces = mandatoryTraces(manifest);
    assertThat(guards).hasSizeGreaterThan(30);

    try (ChildProcess child = ChildProcess.factory(List.of("python3", program.toString(), removed.toString()),
        ChildProcess.Options.forTraces(traces, header -> manifest.entry(header.model()).map(it -> it.runIn(SPEC))))) {
      Set<TraceSource> killers = new LinkedHashSet<>();
      for (MatchResult guard : guards) {
        Files.writeString(removed, Integer.toString(guard.start()));
        Optional<TraceSource> killer = firstDiverging(child, traces);
        assertThat(killer).as("a trace that needs line %d", source.substring(0, guard.end()).lines().count())
            .isPresent();

        killers.add(killer.orElseThrow());
      }
      Files.writeString(removed, "");
      assertThat(firstDiverging(child, List.copyOf(killers))).as("with all guards").isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      min(self.votes,                     | min(3, self.votes,                      | FourVotesFailANode
      - len(council)                      | - min(5, len(council))                  | ThreeOfSevenAreNoQuorum
      self.require_lease(d)               | require(self.s.heartbeatReceived[d], 0) | PausedVoterFailsANode
      if not self.s.heartbeatReceived[p]: | if False:                               | JoinAfterPauseDiscardsObservations
      """)
  void a_bug_beyond_the_explored_models_fails_a_witness(String text, String bug, String witness) throws IOException {
    Path program = Files.writeString(temp.resolve("port.py"), edited(text, bug));
    Manifest manifest = Manifest.read(SPEC);
    List<TraceSource> traces = List.of(TraceSource.file(TRACES.resolve(witness + ".itf.json")));

    try (ChildProcess child = ChildProcess.factory(List.of("python3", program.toString()),
        ChildProcess.Options.forTraces(traces, header -> manifest.entry(header.model()).map(it -> it.runIn(SPEC))))) {
      assertThat(firstDiverging(child, traces)).isPresent();
    }
  }

  private static Optional<TraceSource> firstDiverging(ChildProcess child, List<TraceSource> traces) throws IOException {
    for (TraceSource trace : traces) {
      if (new Replayer(child).replay(trace, new ActionCoverage()) instanceof ReplayResult.Diverged) {
        return Optional.of(trace);
      }
    }
    return Optional.empty();
  }

  /** Returns the guard traces, witnesses and random walks that the quick set replays on every port. */
  private List<TraceSource> mandatoryTraces(Manifest manifest) throws IOException {
    List<TraceSource> traces =
        new ArrayList<>(CommittedTraces.ofGuards("membership", MembershipPortTest::needsNoOptionalPart, temp));
    manifest.witnesses().stream().filter(MembershipPortTest::isMandatory).map(new WitnessFiles(TRACES)::file)
        .map(TraceSource::file).forEach(traces::add);
    manifest.walksOf(ModelSet.QUICK).stream().filter(MembershipPortTest::isMandatory).forEach(walk -> {
      WalkResult walked = Tlc.walk(walk.runIn(SPEC), new WalkOptions(DEFAULT_SEED, walk.count(), walk.length()));
      walked.traces().stream().map(states -> new Trace(walk.header(walked.spec()), states))
          .forEach(trace -> traces.add(TraceSource.of(walk.name(), () -> trace.stream(walk.name()))));
    });
    return traces;
  }

  private static boolean isMandatory(Manifest.OfSystem entry) {
    return entry.system().equals("membership") && needsNoOptionalPart(entry);
  }

  private static boolean needsNoOptionalPart(Manifest.Configured entry) {
    return MembershipPort.contract(SPEC, Set.of()).optionalParts().stream()
        .noneMatch(part -> part.isNeededBy().test(entry));
  }
}
