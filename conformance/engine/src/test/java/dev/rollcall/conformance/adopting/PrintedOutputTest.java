package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.explore.Check;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrintedOutputTest {
  private static final Path SPECS = Path.of("src/test/resources/adopting");
  private static final Path CONFIG = SPECS.resolve("FencedLock.cfg");

  @Test
  void a_junit_check_shows_the_output_of_the_specification(@TempDir Path temp) throws IOException {
    Path spec = Files.writeString(temp.resolve("FencedLock.tla"), Files.readString(SPECS.resolve("FencedLock.tla"))
        .replace("EXTENDS Naturals", "EXTENDS Naturals, TLC\nASSUME PrintT(6 * 7)"));
    assertThat(outputOf(() -> Conformance.check(spec, CONFIG, FencedLockSpec.class, FencedLock::new)))
        .containsOnlyOnce("output: 42");
  }

  @Test
  void a_pass_names_its_bounds_and_what_it_left_out(@TempDir Path temp) throws IOException {
    Path spec = Files.writeString(temp.resolve("FencedLock.tla"),
        Files.readString(SPECS.resolve("FencedLock.tla")).replaceFirst("====", "Seen == vars\n===="));
    Path config = Files.writeString(temp.resolve("Viewed.cfg"), Files.readString(CONFIG) + "VIEW Seen");
    Conformance check = Conformance.of(spec, config, FencedLockSpec.class, FencedLock::new);

    assertThat(outputOf(() -> check.without(Check.TORN_STEP).withoutProperties().check()))
        .containsPattern("bounds: Clients = .*, VIEW Seen")
        .contains("not checked: states that the VIEW merges", "not checked: store failures (skipped)",
            "not checked: refusals of the environment's actions: Expire", "not checked: the model's properties");
  }

  @Test
  @Tag("slow")
  void a_slow_live_walk_shows_progress_and_counts_in_the_time() {
    Path spec = SPECS.resolve("FencedLock.tla");
    AtomicInteger beforeWalks = new AtomicInteger();
    Conformance.of(spec, CONFIG, FencedLockSpec.class, () -> {
      beforeWalks.incrementAndGet();
      return new FencedLock();
    }).without(Check.LIVE_WALK).check();

    String output = outputOf(() -> Conformance.check(spec, CONFIG, FencedLockSpec.class, () -> {
      if (beforeWalks.getAndDecrement() == 0) {
        assertThatCode(() -> Thread.sleep(12_000)).doesNotThrowAnyException();
      }
      return new FencedLock();
    }));

    assertThat(output).containsPattern("FencedLock, \\d+ s: live walk 1 of ")
        .containsPattern("conforms: .*; \\d{2,}\\.\\d s");
  }

  private static String outputOf(Runnable check) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    try {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      check.run();
    } finally {
      System.setOut(before);
    }
    return printed.toString(StandardCharsets.UTF_8);
  }
}
