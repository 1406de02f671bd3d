package dev.rollcall.tools.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.tools.accept.DefaultConfigurations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares what a user of stock TLC relies on, default configurations and theorems, with the manifest. Runs no TLC. */
class StockTlcTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final String WRITE = "rollcall.cfg.write";
  private static final long MAX_STATES = 10_000;
  /** Captures the specification and the properties of {@code THEOREM Hypotheses /\ Spec => Properties}. */
  private static final Pattern THEOREM = Pattern.compile("(?m)^THEOREM (?:.|\\R )*?(\\w+) =>(.*(?:\\R .*)*)");

  private final Manifest manifest = Manifest.read(SPEC);
  private final Configurations configurations = Configurations.in(SPEC);

  @Test
  void each_model_module_has_a_default_configuration_that_is_a_current_copy_of_a_small_model() throws IOException {
    Map<Path, String> copies = DefaultConfigurations.of(SPEC, manifest);
    for (Path file : DefaultConfigurations.files(SPEC, manifest)) {
      assertThat(copies.keySet()).as("write %s as tla/README.md describes", file).contains(file);
      Manifest.Model model = DefaultConfigurations.original(file, manifest).orElseThrow();
      assertThat(model.distinct()).as("states of %s", file).isBetween(1L, MAX_STATES);
      String copy = copies.get(file);
      if (Boolean.getBoolean(WRITE)) {
        Files.writeString(file, copy);
      }
      assertThat(file).as("to update it, run this test with -D%s=true", WRITE).hasContent(copy);
    }
  }

  @Test
  void each_plain_configuration_lists_the_properties_that_it_inherits() {
    assertThat(manifest.models()).allSatisfy(model -> assertThat(configurations.incompleteBase(model.cfg()).keySet())
        .as("scripts/verify --quick --accept completes it").isEmpty());
  }

  @Test
  void tlc_checks_both_invariants_in_every_membership_model() {
    for (Manifest.Model model : manifest.models().stream().filter(each -> each.system().equals("membership"))
        .toList()) {
      ConfigFile config = model.config(SPEC);
      assertThat(config.isInvariant("MembershipConsistency")).as(model.name()).isTrue();
      // A clone can briefly be a second primary.
      assertThat(config.isInvariant("NoSplitBrain")).as(model.name())
          .isNotEqualTo(model.module().equals("ClonedMachines"));
    }
    assertThat(manifest.proofs()).filteredOn(proof -> !proof.covers().isEmpty()).isNotEmpty()
        .allSatisfy(proof -> assertThat(proof.rechecked()).contains("NoSplitBrain", "MembershipConsistency"));
  }

  @Test
  void a_verification_requires_evidence_for_each_theorem() {
    assertThat(manifest.theoremsNeedEvidence()).isTrue();
    assertThat(manifest.actionsNeedEvidence()).isTrue();
  }

  @Test
  void a_verification_requires_mutants_of_guards_and_properties() {
    assertThat(manifest.guardsNeedMutants()).isTrue();
    assertThat(manifest.propertiesNeedMutants())
        .containsExactly("MembershipProperties", "ActorProperties", "Locks", "WaitQueue");
  }

  @Test
  void a_proof_has_each_property_of_a_theorem_whose_comment_says_that_it_is_proved() throws IOException {
    List<String> claimed = new ArrayList<>();
    for (Path module : ModuleFiles.in(SPEC)) {
      String text = Files.readString(module);
      if (text.contains("Proved by Z3")) {
        List<MatchResult> theorems = THEOREM.matcher(text).results().toList();
        assertThat(text.lines().filter(line -> line.startsWith("THEOREM"))).hasSameSizeAs(theorems);
        for (MatchResult theorem : theorems) {
          List<String> properties =
              Stream.of(theorem.group(2).split("/\\\\")).map(String::strip).filter(p -> !p.isEmpty()).toList();
          assertThat(properties).as("a theorem of %s", module).isSubsetOf(proved(module, theorem.group(1)));
          claimed.addAll(properties);
        }
      }
    }
    assertThat(claimed).contains("[]NoSplitBrain", "[]MembershipConsistency");
  }

  /** Returns the formulas that the proofs establish for a specification in the module's scope. */
  private List<String> proved(Path module, String specification) {
    List<String> formulas = new ArrayList<>();
    for (Manifest.Proof entry : manifest.proofs()) {
      ConfigFile config = ConfigFile.of(configurations.text(entry.cfg()));
      if (config.specification().equals(Optional.of(specification))
          && ModuleFiles.of(SPEC, entry.module()).contains(module)) {
        config.properties().stream()
            .filter(name -> !entry.left().contains(name))
            .forEach(name -> formulas.add(config.isInvariant(name) ? "[]" + name : name));
      }
    }
    return formulas;
  }
}
