package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.verify.TinyModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BenchmarkCommandTest {
  @Test
  void the_benchmark_compares_plain_tlc_with_conformance_checking(@TempDir Path temp) throws IOException {
    CommandRun done = CommandRun.of("benchmark", "Tiny", "--rounds", "1",
        "--spec", TinyModel.write(temp.resolve("tla")).toString(), "--out", temp.resolve("out").toString());

    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("29 states, 163 transitions", "TLC alone", "exploring with failing stores");
    assertThat(Files.readString(temp.resolve("out/benchmark.json"))).contains("exploring with failing stores");
  }
}
