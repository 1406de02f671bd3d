package dev.rollcall.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** Runs one random transaction and records its operations, read results, timing and outcome. */
final class RecordedTransaction {

  final String name;
  final List<StoreOperation> steps = new ArrayList<>();
  final List<Object> seen = new ArrayList<>();
  final boolean readOnly;

  /** The start time, on a clock that all transactions of a history share. */
  final long begun;
  long ended;

  CommitOutcome outcome;

  private final Transaction transaction;
  private final Random random;

  RecordedTransaction(String name, Store store, Random random, long now) {
    this.name = name;
    this.random = random;
    this.readOnly = random.nextInt(5) == 0;
    this.begun = now;
    this.transaction = store.begin();
  }

  void step() {
    boolean read = readOnly || random.nextBoolean();
    StoreOperation step = read ? StoreOperation.randomRead(random)
        : StoreOperation.randomWrite(random, name + "." + steps.size());
    steps.add(step);
    seen.add(step.call().apply(transaction));
  }

  void commit() {
    outcome = transaction.tryCommit();
    transaction.close();
  }

  void abort() {
    transaction.close();
  }

  Versionstamp versionstamp() {
    return ((CommitOutcome.Committed) outcome).versionstamp();
  }

  boolean wrote() {
    return steps.stream().anyMatch(StoreOperation::writes) && !versionstamp().equals(Versionstamp.NONE);
  }

  /** Replays the operations on the model, and describes the first differing result; null if all results match. */
  String divergenceFrom(SerialModel model) {
    String divergence = null;
    for (int i = 0; i < steps.size(); i++) {
      Object expected = steps.get(i).call().apply(model);
      if (divergence == null && !Objects.equals(expected, seen.get(i))) {
        divergence = this + ", step " + i + " (" + steps.get(i) + ") saw " + seen.get(i) + ", not " + expected;
      }
    }
    return divergence;
  }

  @Override
  public String toString() {
    return "transaction " + name + " " + steps;
  }
}
