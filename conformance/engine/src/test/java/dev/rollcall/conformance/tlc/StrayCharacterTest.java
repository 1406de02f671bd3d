package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inserts a character into a configuration. TLC then checks every property, or the run is refused. */
class StrayCharacterTest {
  private static final long SEED = Long.getLong("rollcall.seed", 1);
  private static final int RANDOM_INSERTIONS = 150;
  private static final String MODULE = """
      ---- MODULE Stray ----
      CONSTANTS Names, Limit
      VARIABLE x
      Spec == x = 0 /\\ [][x' = x]_x
      One == 1
      Small == x = 0
      First == x # 1
      Second == x # 2
      Third == [][x' = x]_x
      ====
      """;
  /** No single character can comment out one of these properties, except by leaving a comment open. */
  private static final String CONFIG = """
      SPECIFICATION Spec \\* a comment
      CONSTANTS Limit <- One Names = {a, "b c"}
      INVARIANT First
      CONSTRAINT Small (* a (* nested *) comment *)
      INVARIANTS Second
      CHECK_DEADLOCK FALSE
      PROPERTY Third
      """;
  private static final int[] CHARACTERS =
      IntStream.concat(IntStream.range(0, 128), IntStream.of(0x85, 0xA0, 0xE9, 0x2028, 0xFEFF, 0x1F600)).toArray();

  @TempDir
  private Path directory;

  @Test
  @Tag("slow")
  void only_white_space_is_accepted_between_two_sections() throws IOException {
    for (int character : CHARACTERS) {
      assertThat(isAccepted(character, CONFIG.indexOf("PROPERTY"))).as("U+%04X", character)
          .isEqualTo(" \t\r\n".indexOf(character) >= 0);
    }
  }

  @Test
  void no_character_in_a_string_or_a_comment_loses_a_property() throws IOException {
    for (String place : List.of(" c\"", " comment\n", "nested")) {
      for (int character : new int[] {0, '`', '"', '\\', 0xE9, 0x2028, 0x1F600}) {
        boolean isAccepted = isAccepted(character, CONFIG.indexOf(place));
        assertThat(isAccepted || place.endsWith("\"")).as("a comment may have U+%04X", character).isTrue();
      }
    }
  }

  @Test
  @Tag("slow")
  void no_character_at_any_position_loses_a_property() throws IOException {
    Random random = new Random(SEED);
    int accepted = 0;
    for (int i = 0; i < RANDOM_INSERTIONS; i++) {
      accepted += isAccepted(CHARACTERS[random.nextInt(CHARACTERS.length)], random.nextInt(CONFIG.length())) ? 1 : 0;
    }
    assertThat(accepted).as("accepted with -Drollcall.seed=%d", SEED).isStrictlyBetween(0, RANDOM_INSERTIONS);
  }

  /** Returns false if the run is refused. Otherwise, asserts that it has checked all properties. */
  private boolean isAccepted(int character, int position) throws IOException {
    String config = new StringBuilder(CONFIG).insert(position, Character.toString(character)).toString();
    CheckResult result = Tlc.check(TlcRun.of(Files.writeString(directory.resolve("Stray.tla"), MODULE),
        Files.writeString(directory.resolve("Stray.cfg"), config)));
    if (result.outcome() instanceof Outcome.SpecError) {
      return false;
    }
    assertThat(result.spec().properties()).as("-Drollcall.seed=%d, U+%04X in:%n%s", SEED, character, config)
        .containsExactlyInAnyOrder("First", "Second", "Third");
    return true;
  }
}
