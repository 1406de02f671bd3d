package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.ModelSet;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerifyOptionsTest {
  @Test
  void all_output_paths_are_inside_the_output_directory() {
    VerifyOptions options =
        new VerifyOptions(Path.of("s"), Path.of("t"), Path.of("o"), ModelSet.FULL, 1, 1, "rollcall", false, false);
    assertThat(List.of(options.workDir(), options.walksDir("M"), options.failuresDir()))
        .containsExactly(Path.of("o/work"), Path.of("o/traces/walks-M"), Path.of("o/failures"));
  }
}
