package dev.rollcall.protocol;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Transaction;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An action of the specification. It checks its guards and writes its effect in one transaction. Each subclass is named
 * after its TLA+ action. Actions are stateless, so one instance serves all processes and threads.
 *
 * @param <A> the type of attempt passed to the guards and the effect
 */
public abstract class GuardedAction<A extends Attempt> implements Cloneable {
  private final String name;
  /** Effectively final: only {@link #withGuards} reassigns this field, on a new copy. */
  private List<Guard<? super A>> guards;

  /**
   * @param name the name of the TLA+ action, which the journal stores
   * @param guards checked in this order; the first one that does not hold determines the refusal
   */
  protected GuardedAction(String name, List<? extends Guard<? super A>> guards) {
    this.name = name;
    this.guards = List.copyOf(guards);
  }

  /** Returns a copy of the action with the given guards, for example to create a mutant that lacks one. */
  @SuppressWarnings("unchecked") // A copy has the type of its original.
  public static <A extends Attempt, T extends GuardedAction<A>> T withGuards(
      T action, List<? extends Guard<? super A>> guards) {
    try {
      GuardedAction<A> copy = (GuardedAction<A>) action.clone();
      copy.guards = List.copyOf(guards);
      return (T) copy;
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException(e);
    }
  }

  public static <A extends Attempt, T extends GuardedAction<A>> T without(T action, String guard) {
    return withGuards(action, action.guards().stream().filter(kept -> !kept.name().equals(guard)).toList());
  }

  /**
   * Returns a copy of the list in which {@code replacement} replaces the action of the same name.
   *
   * @throws IllegalArgumentException if no action has that name
   */
  public static <T extends GuardedAction<?>> List<T> replace(List<T> actions, T replacement) {
    if (actions.stream().noneMatch(action -> action.name().equals(replacement.name()))) {
      throw new IllegalArgumentException("no action is named " + replacement.name() + "; the actions are "
          + actions.stream().map(GuardedAction::name).toList());
    }
    return actions.stream().map(action -> action.name().equals(replacement.name()) ? replacement : action).toList();
  }

  public static <T> T find(List<? extends GuardedAction<?>> actions, Class<T> type) {
    for (GuardedAction<?> action : actions) {
      if (type.isInstance(action)) {
        return type.cast(action);
      }
    }
    throw new IllegalArgumentException("there is no " + type.getSimpleName());
  }

  /** Returns the name of the action in the spec, in traces, in the journal and in coverage reports. */
  public final String name() {
    return name;
  }

  /** Returns the guards in the order in which they are checked. */
  public final List<Guard<? super A>> guards() {
    return guards;
  }

  /** Returns the reasons for which this action can be refused, other than a transaction conflict. */
  public final Set<Refusal> refusals() {
    Set<Refusal> refusals = EnumSet.of(refusalWithoutStore());
    guards.forEach(guard -> refusals.add(guard.refusal()));
    return refusals;
  }

  protected Refusal refusalWithoutStore() {
    return Refusal.STORE_UNAVAILABLE;
  }

  /**
   * Declares the keys that the guards and the effect will read, so that they are prefetched in one round trip. An
   * undeclared read still works, but costs an extra round trip.
   */
  public void declareReads(A attempt, ReadSet reads) {
    reads.key(attempt.context().keys().node(attempt.self()));
    attempt.context().journal().declareReads(attempt.context().keys(), reads);
  }

  /**
   * Checks the guards in the attempt's transaction. If they hold, writes the effect and its journal event.
   *
   * @return the refusal of the first guard that does not hold; null if all hold
   */
  public final @Nullable Refusal apply(A attempt, Transaction transaction) {
    for (Guard<? super A> guard : guards) {
      if (!guard.test().test(attempt)) {
        return guard.refusal();
      }
    }
    write(attempt);
    if (attempt.hasWrites()) {
      NodeContext context = attempt.context();
      context.journal().append(transaction, context.keys(),
          () -> new JournalEvent(context.wallClock().millis(), name, attempt.self(), attempt.process().incarnation(),
              attempt.after.incarnation(), Optional.ofNullable(attempt.target), attempt.changes()));
    }
    return null;
  }

  protected abstract void write(A attempt);
}
