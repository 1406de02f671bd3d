package dev.rollcall.tools.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Receipt;
import dev.rollcall.store.KeyValue;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.mutants.ChangeLogMutants;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that incorrect writes are detected even if the resulting state matches the specification. */
public class StoreRulesTest {
  public static String divergence(SystemUnderTest.Factory factory, String witness) throws IOException {
    ReplayResult result = new Replayer(factory)
        .replay(ItfReader.readAll(Path.of("../traces", witness + ".itf.json")).stream(witness), new ActionCoverage());
    assertThat(result).isInstanceOf(ReplayResult.Diverged.class);
    return result.toString();
  }

  @Test
  void replay_detects_a_change_log_entry_that_records_a_graceful_leave_as_a_failure() throws IOException {
    SystemUnderTest.Factory factory = ChangeLogMutants.factory((store, transaction, key, value) -> {
      MembershipChange change = ChangeLog.decode(new Keys("replay"), 1, new KeyValue(key, value));
      transaction.set(key, change.kind() != Kind.LEFT ? value
          : ChangeLog.encode(new MembershipChange(1, change.node(), Kind.FAILED, change.incarnation())));
    });
    assertThat(divergence(factory, "MemberLeaves")).contains(StoreRules.COMPLETE, "it says FAILED of", "which is Left");
  }

  @Test
  void replay_detects_a_heartbeat_that_writes_an_unnecessary_commit_receipt() throws IOException {
    SystemUnderTest.Factory factory = new MembershipFactory(Protocol.standard().with(new SendHeartbeat() {
      @Override
      protected Receipt writeReceipt(Attempt attempt) {
        Receipt receipt = new Receipt(attempt.context().tokens().get());
        Kinds.RECEIPT.put(attempt.registry(), receipt, attempt.self());
        return receipt;
      }
    }));
    assertThat(divergence(factory, "LateHeartbeatVoidsSuspicion")).contains(StoreRules.COMPLETE, "needs a receipt",
        "return true from its isRepeatable()");
  }

  @Test
  void replay_detects_a_write_of_an_undeclared_kind_of_key() throws IOException {
    SystemUnderTest.Factory factory = ChangeLogMutants.factory((store, transaction, key, value) -> {
      transaction.set(key, value);
      transaction.set(new Keys("replay").primary().concat(value), value);
    });
    assertThat(divergence(factory, "MemberLeaves")).contains(StoreRules.DECLARED, "declare one in Kinds");
  }
}
