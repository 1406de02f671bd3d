package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Checkout;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.answer.VerdictBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code .ci/run} judges the verdict of a fake {@code scripts/verify} that passes. */
@Tag("slow")
class CiProofsTest {
  @TempDir
  private Path home;

  @Test
  void a_step_fails_if_the_proofs_did_not_run() throws Exception {
    assertThat(runQuickStep(Verdict.NotRun.ofProof("Lock", "no Z3"), 1))
        .contains("needs the proofs, which did not run");
  }

  @Test
  void a_step_passes_if_it_skipped_something_else() throws Exception {
    assertThat(runQuickStep(new Verdict.NotRun("FoundationDB", "not enabled"), 0)).contains("All steps passed");
  }

  private String runQuickStep(Verdict.NotRun skipped, int exit) throws IOException, InterruptedException {
    VerdictBuilder verdict = new VerdictBuilder(ModelSet.QUICK, 1, Checkout.of(home));
    verdict.skip(skipped);
    verdict.build(Verdict.ScopeRow.ALL, List.of(), Verdict.Answer.NONE)
        .write(Files.createDirectories(home.resolve("target/rollcall")).resolve("verdict.json"));
    Path scripts = Files.createDirectory(home.resolve("scripts"));
    for (String program : List.of("verify", "mvn")) {
      Path fake = Files.writeString(scripts.resolve(program), "#!/bin/sh\n");
      assertThat(fake.toFile().setExecutable(true)).isTrue();
    }
    Path script = Files.copy(Path.of("../../.ci/run"), Files.createDirectory(home.resolve(".ci")).resolve("run"));

    ProcessBuilder builder = TestProcesses.builder("bash", script.toString(), "quick");
    builder.environment().compute("PATH", (name, path) -> scripts + ":" + path);
    Process process = builder.redirectErrorStream(true).start();
    String output = String.join("\n", process.inputReader().lines().toList());
    assertThat(process.waitFor()).as("exit code after %s", output).isEqualTo(exit);
    return output;
  }
}
