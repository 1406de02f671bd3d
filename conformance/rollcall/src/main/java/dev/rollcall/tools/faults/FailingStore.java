package dev.rollcall.tools.faults;

import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.harness.InterceptedStore;
import dev.rollcall.tools.harness.SharedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A connection to the embedded store that injects failures into consecutive transactions. Like FoundationDB's client,
 * it always offers a speculative transaction, which can fail too. Not thread-safe.
 */
final class FailingStore extends ForwardingStore {
  static final int NEVER = Integer.MAX_VALUE;

  private final FaultScript script;
  private final List<ScriptedStore> transactions = new ArrayList<>();
  private final ForwardingStore stale;
  private int staleFrom;

  /**
   * @param staleFrom the index of the first transaction whose speculative reads miss the latest write. Reads are
   *     current again once a commit has been confirmed
   */
  FailingStore(SharedStore shared, int staleFrom, FaultScript script) {
    super(shared.store());
    this.staleFrom = staleFrom;
    this.script = script;
    this.stale = new ForwardingStore(delegate) {
      @Override
      public Transaction begin() {
        return shared.beginSpeculative(Duration.ofSeconds(1)).orElseThrow();
      }
    };
  }

  @Override
  public Transaction begin() {
    return next(false);
  }

  @Override
  public Transaction begin(Duration timeout) {
    return next(false);
  }

  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.of(next(transactions.size() >= staleFrom));
  }

  private Transaction next(boolean readsStale) {
    Fault fault = script.faultOf(transactions.size());
    ScriptedStore scripted = new ScriptedStore(readsStale ? stale : delegate, FaultScript.always(fault));
    transactions.add(scripted);
    return InterceptedStore.committingWith(scripted.begin(), transaction -> {
      CommitOutcome outcome = transaction.tryCommit();
      if (outcome instanceof CommitOutcome.Committed && !outcome.equals(CommitOutcome.Committed.READ_ONLY)) {
        staleFrom = NEVER;
      }
      return outcome;
    });
  }

  /** Returns the failures that were triggered, in order. */
  List<StoreFault> struck() {
    return IntStream.range(0, transactions.size()).filter(i -> transactions.get(i).struck() > 0)
        .mapToObj(script::faultOf)
        .map(fault -> new StoreFault(StoreFault.Kind.valueOf(fault.kind().name()), fault.call())).toList();
  }
}
