package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the journal validation specification allows only steps that the protocol allows. */
class TraceSpecTest {
  private static final String MODULE = """
      ---- MODULE Small ----
      EXTENDS TraceElections, TLC
      Self(p) == p
      NothingStored == %s
      SmallSpec == NothingStored /\\ TraceElectionsSpec
      Bounds == viewNumber <= 2 /\\ term <= 1 /\\ floor + epoch["a"] <= 1
      BeginsAsTheProtocol == ActorInit /\\ [][TRUE]_allVars
      OnlyTheNetwork ==
        /\\ partitioned' \\subseteq Links
        /\\ UNCHANGED <<store, local, cut, actors>>
      StepsOfTheProtocol == [][ActorNext \\/ ElectionNext \\/ OnlyTheNetwork]_allVars
      ====
      """.formatted(TraceJournals.nothingStored("n1", "n2"));
  private static final String CONFIGURATION = """
      SPECIFICATION SmallSpec
      CONSTANTS
        Nodes = {"n1", "n2"}
        Processes = {"n1", "n2"}
        NodeOf <- Self
        None = None
        Votes = 1
        Faults = {"cut", "partition", "pause", "resign"}
        Actors = {"a"}
        BatchSize = 1
        Releasable = {"a"}
        Forgettable = {"a"}
      CONSTRAINT Bounds
      PROPERTIES BeginsAsTheProtocol StepsOfTheProtocol
      """;

  @TempDir
  private Path temp;

  private CheckResult check() throws IOException {
    Files.writeString(temp.resolve("Small.tla"), MODULE);
    Path config = Files.writeString(temp.resolve("Small.cfg"), CONFIGURATION);
    return Tlc.check(TlcRun.of(Path.of("../../tla"), "Small", config).withOverlay(temp));
  }

  @Test
  @Tag("slow")
  void every_step_of_the_trace_spec_is_a_protocol_step_or_changes_only_the_network() throws IOException {
    CheckResult found = check();
    assertThat(found.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(found.stats().distinct()).isGreaterThan(1_000);
  }

  @Test
  void the_trace_spec_no_longer_refines_the_protocol_if_it_allows_a_step_that_the_protocol_forbids()
      throws IOException {
    String spec = Files.readString(Path.of("../../tla/TraceActorMigration.tla"));
    String step = "StepDownLocally(p)   == PrimaryStepDown(p) /\\ UNCHANGED store";
    assertThat(spec).contains(step);
    Files.writeString(temp.resolve("TraceActorMigration.tla"), spec.replace(step,
        "StepDownLocally(p)   == ForgetClaims(p)"
            + " /\\ UNCHANGED <<store, running, views, heartbeatReceived, silent, network>>"));
    assertThat(check().outcome()).isInstanceOf(Outcome.Violated.class);
  }
}
