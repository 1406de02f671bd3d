package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.FileTree;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks that run only after an edit, on a copy of Rollcall's specification. */
@Tag("slow")
class EditedSpecTest {
  private static final Path SPEC = Path.of("../../tla");

  @TempDir
  private Path temp;

  @BeforeEach
  void copyTheSpec() throws IOException {
    for (Path file : FileTree.files(SPEC).toList()) {
      Path copy = temp.resolve("tla").resolve(SPEC.relativize(file));
      Files.createDirectories(copy.resolveSibling(""));
      Files.copy(file, copy);
    }
  }

  private CommandRun verify(String... models) {
    Stream<String> command = Stream.of("verify", "--quick", "--fail-fast", "--details", "--traces=../traces",
        "--spec=" + temp.resolve("tla"), "--out=" + temp.resolve("out"));
    return CommandRun.of(Stream.concat(command, Stream.of(models)).toArray(String[]::new));
  }

  @Test
  void every_committed_trace_satisfies_the_properties_of_its_configuration() throws IOException {
    Files.writeString(temp.resolve("tla/definitions.json"), "{}"); // Every definition now counts as edited.
    CommandRun run = verify("QuickClones", "ActorsVacant", "ElectionsVacant", "LeaseOutageQuick",
        "OwnershipElectionQuick", "WorkerFenceQuick", "LostCommitsQuick", "LocksLive", "WaitQueueQuick");
    assertThat(run.exit()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).doesNotContain("can no longer be followed");
    assertThat(TraceFiles.in(temp.resolve("out/work/followed"))).hasSameSizeAs(Manifest.read(SPEC).witnesses());
  }

  @Test
  void a_model_of_two_nodes_fails_for_a_guard_that_only_three_need() throws IOException {
    Path module = temp.resolve("tla/ClusterMembership.tla");
    Files.writeString(module, Files.readString(module).replace("HasQuorum(d)", "MayStay(d)"));
    assertThat(verify("Quick").out()).contains("FAIL The specification is wrong", "MinorityDecidesNothing is violated");
  }
}
