package dev.rollcall.tools.mutants;

import dev.rollcall.MembershipChange;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.membership.MembershipFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Mutants of the membership protocol that write the change log incorrectly. */
public final class ChangeLogMutants {
  /** The actions that append to the change log. */
  static final Set<String> ACTIONS =
      Set.of("NodeJoin", "NodeJoinComplete", "NodeLeaveComplete", "MarkNodeFailed", "TakeOver");

  private static final String ENTRY = "cluster/([^/]+)/changes/([0-9]+)";

  private ChangeLogMutants() {}

  /** Replaces the implementation's write of a change log entry. */
  public interface LogWriter {
    void set(Store store, Transaction transaction, Bytes key, Bytes value);
  }

  /** Returns the faulty log writers, by mutant name. */
  static Map<String, LogWriter> writers() {
    Map<String, LogWriter> writers = new LinkedHashMap<>();
    writers.put("ChangeLog.missing", (store, transaction, key, value) -> {});
    writers.put("ChangeLog.node", (store, transaction, key, value) -> transaction.set(key, withWrongNode(key, value)));
    writers.put("ChangeLog.apart", (store, transaction, key, value) -> store.run(other -> other.set(key, value)));
    return writers;
  }

  private static Bytes withWrongNode(Bytes key, Bytes value) {
    String[] path = Keys.describe(key).split("/");
    MembershipChange change =
        ChangeLog.decode(new Keys(path[1]), Long.parseLong(path[3]), new KeyValue(key, value));
    return ChangeLog.encode(new MembershipChange(change.viewNumber(), NodeId.of("other"), change.kind(),
        change.incarnation(), change.address(), change.tags()));
  }

  public static ExplorableSystem.Factory factory(LogWriter writer) {
    return MutantFactory.withStoreWrapper(new MembershipFactory(), store -> altered(store, writer));
  }

  private static Store altered(Store store, LogWriter writer) {
    return new InterceptedStore(store, transaction -> new ForwardingTransaction(transaction) {
      @Override
      public void set(Bytes key, Bytes value) {
        if (Keys.describe(key).matches(ENTRY)) {
          writer.set(store, delegate, key, value);
        } else {
          super.set(key, value);
        }
      }
    });
  }
}
