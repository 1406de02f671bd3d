package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfLine;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.TraceValidator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Jackson 3 shares jackson-annotations with Jackson 2, so a user's older version replaces the engine's. These tests run
 * the engine in a JVM without that library, which covers every such version.
 */
@Tag("slow")
class OlderJacksonTest {
  private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Path SPEC = Path.of("FencedLock.tla");
  private static final Path CFG = Path.of("FencedLock.cfg");

  @TempDir
  Path directory;

  @Test
  void every_check_that_reads_no_manifest_passes_and_fails_as_usual() throws Exception {
    runWithoutAnnotations(WithoutManifest.class);
  }

  @Test
  void what_may_read_a_manifest_fails_at_once_and_names_the_version() throws Exception {
    runWithoutAnnotations(WithManifest.class);
  }

  private void runWithoutAnnotations(Class<?> program) throws IOException, InterruptedException {
    for (Path file : List.of(SPEC, CFG)) {
      Files.copy(Path.of("src/test/resources/adopting").resolve(file), directory.resolve(file));
    }
    List<String> path = new ArrayList<>(List.of(CLASS_PATH.split(File.pathSeparator)));
    assertThat(path.removeIf(jar -> jar.contains("jackson-annotations"))).isTrue();
    Process process = new ProcessBuilder(JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
        String.join(File.pathSeparator, path), program.getName())
        .directory(directory.toFile()).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
  }

  static final class WithoutManifest {
    void main() throws Throwable {
      checkAClass();
      replayFiles();
      checkAProgram();
      validateLogs();
      prove();
    }

    private void checkAClass() throws Throwable {
      Conformance correct = Conformance.of(SPEC, CFG, lock(0));
      correct.check();
      run(ConformanceTests.perAction(correct));
      run(ConformanceTests.replayPerAction(correct, List.of()));
      run(ConformanceTests.perTrace(correct));

      Conformance faulty = Conformance.of(SPEC, CFG, lock(1));
      diverges(faulty::check);
      diverges(() -> run(ConformanceTests.perAction(faulty)));
      diverges(() -> run(ConformanceTests.replayPerAction(faulty, List.of())));
      diverges(() -> run(ConformanceTests.perTrace(faulty)));
    }

    /** Replays the traces that the failures above have saved. */
    private void replayFiles() throws Throwable {
      Path failures = Path.of("target/rollcall/failures");
      List<Path> saved = TraceFiles.in(failures);
      run(ConformanceTests.perTrace(failures, lock(0)));
      run(ConformanceTests.perTrace(saved, lock(0)));
      diverges(() -> run(ConformanceTests.perTrace(failures, lock(1))));
      diverges(() -> run(ConformanceTests.perTrace(saved, lock(1))));

      // This model ends before the bug, so only a file of the other model can show it.
      Path tiny = Files.writeString(Path.of("Tiny.cfg"), Files.readString(CFG).replace("MaxToken = 4", "MaxToken = 1"));
      run(ConformanceTests.replayPerAction(Conformance.of(SPEC, tiny, lock(0)), saved));
      diverges(() -> run(ConformanceTests.replayPerAction(Conformance.of(SPEC, tiny, lock(1)), saved)));
    }

    private void checkAProgram() {
      List<String> command = List.of(JAVA, "-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH, Unchanging.class.getName());
      try (ChildProcess child = ChildProcess.factory(command, ChildProcess.Options.forModel(TlcRun.of(SPEC, CFG)))) {
        diverges(Conformance.of(SPEC, CFG, child)::check);
      }
    }

    private void validateLogs() {
      assertThat(isValid("Acquire")).isTrue();
      assertThat(isValid("Write")).isFalse();
    }

    private boolean isValid(String action) {
      List<TraceState> log = List.of(new TraceState(1, action, Map.of("c", Value.of("a")), Map.of()));
      return TraceValidator.load(TlcRun.of(SPEC, CFG), Set.of(), validator -> validator.validate(log.iterator()))
          .rejection().map(rejection -> rejection.text()).isEmpty();
    }

    private void prove() throws IOException {
      Proofs.prove(SPEC, CFG);
      Path weak = Files.writeString(Path.of("Weak.cfg"), Files.readString(CFG).replace("TokensWereGiven", ""));
      assertThatThrownBy(() -> Proofs.prove(SPEC, weak)).hasMessageContaining("TokensAreUnique may not hold");
    }

    private void diverges(ThrowingCallable check) {
      assertThatThrownBy(check).isInstanceOf(AssertionError.class).hasMessageContainingAll("saved as", "DIVERGED");
    }

    private void run(Stream<DynamicTest> tests) throws Throwable {
      for (DynamicTest test : tests.toList()) {
        try {
          test.getExecutable().execute();
        } catch (TestAbortedException _) {
          // A later test reports the failure.
        }
      }
    }
  }

  static final class WithManifest {
    void main() throws IOException {
      Path specDir = Path.of("");
      Files.writeString(specDir.resolve(Manifest.FILE), "{}");
      List<Path> traces = List.of(Path.of("unread.itf.json"));
      namesTheVersion(() -> Manifest.read(specDir));
      namesTheVersion(() -> Manifest.readIgnoringUnlisted(specDir));
      namesTheVersion(() -> ConformanceTests.perTrace(traces, lock(0), specDir));
      namesTheVersion(() -> ConformanceTests.replayPerAction(Conformance.of(SPEC, CFG, lock(0)), traces));
    }

    private void namesTheVersion(ThrowingCallable call) {
      assertThatIllegalStateException().isThrownBy(call).withMessageContaining("jackson-annotations 2.21 or later");
    }
  }

  /** A program that accepts every step, and stays in the initial state. */
  static final class Unchanging {
    void main() {
      Value zero = Value.of(0);
      Map<String, ?> state =
          Map.of("holder", "None", "token", zero, "written", zero, "held", Map.of("a", zero, "b", zero));
      while (IO.readln() != null) {
        IO.println(ItfLine.write(Map.of("state", state)));
      }
    }
  }

  /** Returns a lock that reports its tokens wrongly from the third on, unless the error is 0. */
  private static ExplorableSystem.Factory lock(long error) {
    return AnnotatedSystem.of(FencedLockSpec.class, () -> new Miscounting(error));
  }

  private static final class Miscounting extends FencedLock {
    private final long error;

    Miscounting(long error) {
      this.error = error;
    }

    @Override
    long token() {
      return super.token() < 3 ? super.token() : super.token() + error;
    }

    @Override
    FencedLock copy() {
      return copyTo(new Miscounting(error));
    }
  }
}
