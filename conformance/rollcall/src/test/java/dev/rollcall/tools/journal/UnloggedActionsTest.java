package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnloggedActionsTest {
  @TempDir
  private Path spec;

  @BeforeEach
  void copyTheModules() throws IOException {
    for (Path module : ModuleFiles.in(Path.of("../../tla"))) {
      Files.copy(module, spec.resolve(module.getFileName()));
    }
  }

  private void replace(String text, String replacement) throws IOException {
    Path module = spec.resolve("ClusterMembership.tla");
    assertThat(module).content().contains(text);
    Files.writeString(module, Files.readString(module).replace(text, replacement));
  }

  private static TraceState event(int index, String action, String node) {
    return new TraceState(index, action, Map.of("p", Value.seqOf(Value.of(node), Value.of(1))), Map.of());
  }

  @Test
  void a_step_that_writes_nothing_is_inferred_as_soon_as_a_guard_needs_it() throws IOException {
    replace("\nElectPrimary(p) ==", "\nElectPrimary(p) ==\n  /\\ viewNum[p] = viewNumber");
    List<TraceState> journal = List.of(event(1, "NodeJoin", "a"), event(2, "NodeJoin", "b"),
        event(3, "NodeJoinComplete", "b"), event(4, "PrimaryResign", "a"), event(5, "ElectPrimary", "a"));

    Validation found = JournalSpec.load(spec, List.of(NodeId.of("a"), NodeId.of("b")), 1, Map.of(),
        validator -> validator.validate(journal.iterator()));

    assertThat(found.rejection()).isEmpty();
    assertThat(found.unlogged()).isEqualTo(Map.of("SyncViews", 1L));
  }

  @Test
  void an_action_is_unlogged_only_if_each_branch_keeps_the_whole_store(@TempDir Path work) throws IOException {
    replace("\nObservations ==", """

        Rest(p) == UNCHANGED <<running, claims, heartbeatReceived, silent, inputs>> /\\ ForgetView(p)
        Local(p) == Rest(p) /\\ IF Owns(p) THEN UNCHANGED store ELSE UNCHANGED records /\\ UNCHANGED owner
        Mixed(p) == Rest(p) /\\ UNCHANGED records /\\ (UNCHANGED owner \\/ owner' = [n \\in Nodes |-> None])
        Observations ==
          \\/ \\E p \\in Processes : Local(p) \\/ Mixed(p)""");

    assertThat(UnloggedActions.of(JournalValidator.specification(spec, work)))
        .contains("Local", "SyncViews", "LeaseEnds", "StepDownLocally")
        .doesNotContain("Mixed", "SendHeartbeat", "PrimaryStepDown", "NodeCrash", "ActivateActor");
  }
}
