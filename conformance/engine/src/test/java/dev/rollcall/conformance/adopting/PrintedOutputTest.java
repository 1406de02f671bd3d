package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.Conformance;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrintedOutputTest {
  private static final Path SPECS = Path.of("src/test/resources/adopting");

  @Test
  void a_junit_check_shows_the_output_of_the_specification(@TempDir Path temp) throws IOException {
    Path spec = Files.writeString(temp.resolve("FencedLock.tla"), Files.readString(SPECS.resolve("FencedLock.tla"))
        .replace("EXTENDS Naturals", "EXTENDS Naturals, TLC\nASSUME PrintT(6 * 7)"));
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    try {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      Conformance.check(spec, SPECS.resolve("FencedLock.cfg"), FencedLockSpec.class, FencedLock::new);
    } finally {
      System.setOut(before);
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).containsOnlyOnce("output: 42");
  }
}
