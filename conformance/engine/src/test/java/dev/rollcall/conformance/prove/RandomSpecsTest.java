package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.prove.TranslatedSteps.Result;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The translation of a random specification allows the same steps as TLC. {@code -Dspecs=200} tries more
 * specifications, and {@code -Dseed=N -Dspecs=1} reproduces one.
 */
@Tag("slow")
class RandomSpecsTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int SPECS = Integer.getInteger("specs", 4);
  private static final int SAMPLES = 40;

  @TempDir
  Path directory;

  static LongStream seeds() {
    System.out.println("RandomSpecsTest: -Dseed=" + SEED + " -Dspecs=" + SPECS);
    return LongStream.range(SEED, SEED + SPECS);
  }

  @ParameterizedTest(name = "-Dseed={0} -Dspecs=1")
  @MethodSource("seeds")
  void the_translation_of_a_random_spec_allows_the_same_steps_as_tlc(long seed) throws IOException {
    Map<String, String> files = RandomSpec.files(seed);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    String spec = "with -Dseed=" + seed + " -Dspecs=1\n" + String.join("\n", files.values());

    Result result;
    try {
      result =
          TranslatedSteps.compare(TlcRun.of(directory.resolve("Root.tla"), directory.resolve("Root.cfg")), Map.of(),
              seed, SAMPLES);
    } catch (RuntimeException e) {
      throw new AssertionError(e + " " + spec, e);
    }

    assertThat(result.lacking()).as("steps that only TLC takes %s", spec).isEmpty();
    assertThat(result.additional()).as("actions with steps that TLC does not take %s", spec).isEmpty();
    assertThat(result.open()).as("actions that are not translated exactly %s", spec).isEmpty();
    assertThat(result.actions()).as("actions that TLC takes %s", spec).isNotEmpty();
  }
}
