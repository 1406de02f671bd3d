package dev.rollcall.conformance.verify.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverwritesTest {
  private static final String ACTIONS = """
      Set(value) == holder' = value /\\ UNCHANGED uses
      Keep == UNCHANGED vars
      Calls == holder # {} /\\ Set({})
      Branches == IF holder = {} THEN Set(Clients) ELSE Set({})
      Cases == CASE holder = {} -> Set(Clients) [] OTHER -> Set({})
      Chooses == \\E c \\in Clients : Set({c}) \\/ Set({})
      PassesOld == Set(holder)
      ChoosesOld == \\E old \\in {holder} : Set(old)
      MayKeep == Set({}) \\/ Keep
      KeepsElse == IF holder = {} THEN Set({}) ELSE Keep
      Constrains == Keep /\\ holder' \\in SUBSET Clients
      """;
  private static final List<String> OVERWRITING = List.of("Calls", "Branches", "Cases", "Chooses");
  private static final List<String> OTHERS = List.of("PassesOld", "ChoosesOld", "MayKeep", "KeepsElse", "Constrains");

  @Test
  void a_variable_is_overwritten_only_if_no_branch_uses_its_old_value(@TempDir Path temp) {
    DoorSpec door = DoorSpec.in(temp).replacing("Door.tla", "Next ==",
        ACTIONS + "Next == %s \\/ %s \\/".formatted(String.join(" \\/ ", OVERWRITING), String.join(" \\/ ", OTHERS)));
    ResultCache cache = new ResultCache(temp.resolve("out"), false, () -> true);
    for (String run : List.of("fresh", "cached")) {
      Overwrites overwrites = new Overwrites(door.directory(), cache, door.manifest());
      assertThat(OVERWRITING).as(run)
          .allMatch(action -> overwrites.excludes("Small", EffectCoverage.preserving(action, "holder")));
      assertThat(OTHERS).noneMatch(action -> overwrites.excludes("Small", EffectCoverage.preserving(action, "holder")));
      assertThat(overwrites.excludes("Small", EffectCoverage.preserving("Acquire", "uses"))).as("EXCEPT").isFalse();
    }
  }
}
