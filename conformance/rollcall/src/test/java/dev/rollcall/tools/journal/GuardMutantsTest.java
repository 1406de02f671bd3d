package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.tools.journal.Conjuncts.Conjunct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that each guard has a specification mutant. Such a mutant shows that some property needs the guard. */
class GuardMutantsTest {
  private static final Path SPEC = Path.of("../../tla");

  /** The guards that need no mutant. Maps a regular expression to the reason for the exemption. */
  private static final Map<String, String> EXEMPT = Map.of(
      "(NodeCrash|CutStore|HealStore|CreatePartition|HealPartition|LeaseEnds): .*",
      "it only defines when the environment acts",
      "FindSilent: t \\\\notin silent\\[d]", "it only excludes a stuttering step",
      "DetectFailure: LeaseHolds\\(d\\)", "a process whose lease has expired considers no node silent");

  private static boolean isChangedBy(Manifest.Mutant mutant, Conjunct guard) {
    String definition = guard.name().substring(0, guard.name().indexOf(": "));
    String text = guard.name().substring(definition.length() + 2);
    if (!mutant.drops().isEmpty()) {
      return mutant.in().equals(definition) && mutant.drops().equals(text);
    }
    try {
      String file = Files.readString(mutant.file(SPEC)).replaceAll("(?m)^(What|With):.*$", "");
      return file.matches("(?s).*\\nIn:\\s+" + definition + "\\n.*") && file.contains(text);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void every_guard_has_a_specification_mutant_that_drops_it() throws Exception {
    List<Manifest.Mutant> mutants = Manifest.read(SPEC).mutants();
    List<Conjunct> guards = Stream.of(new Conjuncts(SPEC, "ActorMigration", "ActorNext"),
        new Conjuncts(SPEC, "Elections", "ElectionNext")).flatMap(conjuncts -> conjuncts.all().stream())
        .filter(Conjunct::isGuard).filter(guard -> EXEMPT.keySet().stream().noneMatch(guard.name()::matches)).toList();
    assertThat(guards).hasSizeGreaterThan(50);
    assertThat(guards.stream().filter(guard -> mutants.stream().noneMatch(mutant -> isChangedBy(mutant, guard)))
        .map(Conjunct::name)).as("""
            Guards that no mutant of the specification lacks. Add one for each to tla/models.json, such as
            {"name": "Action.guard", "drops": "the guard", …, "violates": "the property that needs it"}""").isEmpty();
  }
}
