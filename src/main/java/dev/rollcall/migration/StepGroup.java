package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.StepTransaction;
import dev.rollcall.protocol.StepTransaction.Work;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.WritableRegistry;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes steps on actors or elections in one transaction. Each step has its own guards and outcome, and sees the effects
 * of those before it. So the transaction is a sequence of the specification's actions. Not thread-safe; used for one
 * try.
 */
public final class StepGroup {
  private static final int MAX_STEPS = 500;

  private final NodeContext context;
  private final List<Try> tries = new ArrayList<>();

  /**
   * An action with the parameters of {@link ActorAttempt}.
   *
   * @param otherwise the action to take in its place if the name is placed elsewhere; null if there is none
   */
  public record Step(ActorAction action, Map<ActorId, NodeId> targets, long epoch, @Nullable ActorAction otherwise) {
    public Step(ActorAction action, Map<ActorId, NodeId> targets, long epoch) {
      this(action, targets, epoch, null);
    }
  }

  /**
   * How a step ended.
   *
   * @param thrown null unless it threw. The outcome is then a refusal after damaged data, and otherwise unknown
   */
  public record Result(ActorOutcome outcome, @Nullable Throwable thrown) {}

  StepGroup(NodeContext context, ProcessState process, List<Step> steps) {
    this.context = context;
    steps.forEach(step -> tries.add(new Try(step, new ActorAttempt(context, process, step.targets, step.epoch))));
  }

  /** Returns how many steps may share a transaction. The journal's format has one event for each transaction. */
  public static int capacity(NodeContext context) {
    return context.journal() == Journal.OFF ? MAX_STEPS : 1;
  }

  /**
   * Tries each step once, and never throws. After a conflict or damaged data the group splits, so that one name does
   * not hold up the others.
   *
   * @param steps at most {@link #capacity}
   * @return the results, in the order of the steps
   */
  public static List<Result> perform(NodeContext context, ProcessState process, List<Step> steps) {
    if (steps.isEmpty()) {
      return List.of();
    }
    try {
      StepGroup group = new StepGroup(context, process, steps);
      Optional<CommitOutcome> commit = group.commit();
      if (steps.size() == 1 || commit.filter(CommitOutcome.Conflict.class::isInstance).isEmpty()) {
        return group.outcomes(commit).stream().map(outcome -> new Result(outcome, null)).toList();
      }
    } catch (DamagedValueException e) {
      // Thrown by a read, so nothing was written.
      if (steps.size() == 1) {
        return List.of(new Result(new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE), e));
      }
    } catch (Throwable e) {
      return Collections.nCopies(steps.size(), new Result(new ActorOutcome.OutcomeUnknown(new TreeMap<>()), e));
    }
    int half = steps.size() / 2;
    List<Result> results = new ArrayList<>(perform(context, process, steps.subList(0, half)));
    results.addAll(perform(context, process, steps.subList(half, steps.size())));
    return results;
  }

  /** Returns the outcome of the transaction; empty if the store cannot be reached. */
  Optional<CommitOutcome> commit() {
    try {
      return Optional.of(StepTransaction.speculate(context, tries.get(0).attempt.now().nanos(), this::take));
    } catch (StoreUnavailableException e) {
      return Optional.empty();
    }
  }

  private Work take(Transaction transaction) {
    transaction.prefetch(reads -> tries.forEach(each -> each.declareReads(reads)));
    // These actions do not change the registry, so they can share what it has decoded.
    WritableRegistry registry = Registry.writable(transaction, context.keys());
    Work work = Work.NONE;
    for (Try each : tries) {
      each.take(transaction, registry);
      if (each.refusal == null && work != Work.WRITES) {
        work = each.attempt.hasWrites() ? Work.WRITES : Work.READS;
      }
    }
    return work;
  }

  /** Returns the outcome of each step, and reports it to the context's listener. */
  List<ActorOutcome> outcomes(Optional<CommitOutcome> commit) {
    boolean isCommitted = commit.filter(CommitOutcome.Committed.class::isInstance).isPresent();
    boolean isUnknown = commit.filter(CommitOutcome.Unknown.class::isInstance).isPresent();
    List<ActorOutcome> outcomes = new ArrayList<>(tries.size());
    for (Try each : tries) {
      // Without a commit, a refusal may rest on a stale version, or on a step that never took effect.
      Refusal refusal = isCommitted || (isUnknown && each.refusal == null) ? each.refusal
          : commit.isPresent() ? Refusal.CONFLICT : Refusal.STORE_UNAVAILABLE;
      context.actorSteps().tried(
          each.action, refusal, refusal != null || isCommitted, each.step.targets.size(), each.attempt.now().nanos());
      outcomes.add(refusal != null ? new ActorOutcome.Refused(refusal)
          : isCommitted ? new ActorOutcome.Performed(each.attempt.placed())
              : new ActorOutcome.OutcomeUnknown(each.attempt.placed()));
    }
    return outcomes;
  }

  /** One step, and how it fared in the latest transaction. */
  private static final class Try {
    private final Step step;
    private final ActorAttempt attempt;
    private ActorAction action;
    private @Nullable Refusal refusal;

    Try(Step step, ActorAttempt attempt) {
      this.step = step;
      this.attempt = attempt;
      this.action = step.action;
    }

    void declareReads(ReadSet reads) {
      step.action.declareReads(attempt, reads);
      if (step.otherwise != null) {
        step.otherwise.declareReads(attempt, reads);
      }
    }

    void take(Transaction transaction, WritableRegistry registry) {
      attempt.read(transaction, registry);
      action = step.action;
      refusal = action.apply(attempt, transaction);
      if (refusal == Refusal.PLACED_ELSEWHERE && step.otherwise != null) {
        action = step.otherwise;
        refusal = action.apply(attempt, transaction);
      }
    }
  }
}
