package dev.rollcall.tools.effects;

import dev.rollcall.Refusal;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.effects.StoreDiff.Entry;
import dev.rollcall.tools.effects.StoreDiff.EntryChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that a step records a {@link Change} for each record, heartbeat, vote, view number and primary that it
 * changes. Its journal event consists of these changes, so {@code validate} would otherwise reject a correct run.
 * Exploration runs without a journal, and a comparison with the specification cannot reveal the omission. Not
 * thread-safe.
 */
public final class JournalRule {
  static final String NAME = "ChangesAreJournaled";

  /** The kinds with a change of their own. A write of any other journaled kind always records one. */
  private static final Set<KeyKind> CHECKED =
      Set.of(Kinds.NODE, Kinds.HEARTBEAT, Kinds.SUSPICION, Kinds.VIEW_NUMBER, Kinds.PRIMARY);

  private final StoreDiff diff;
  /** The attempts of the current step whose guards held. */
  private final List<Attempt> attempts = new ArrayList<>();
  private boolean isSuspended;

  JournalRule(StoreDiff diff) {
    this.diff = diff;
  }

  /**
   * Returns a copy of the action whose changes this rule can see. It has a further guard, which always holds, and whose
   * code is that of no real guard.
   */
  public ProtocolAction observing(ProtocolAction action) {
    List<Guard<? super Attempt>> guards = new ArrayList<>(action.guards());
    guards.add(new Guard<Attempt>(NAME, Refusal.CONFLICT, attempts::add));
    return GuardedAction.withGuards(action, guards);
  }

  public void beginStep() {
    attempts.clear();
  }

  /** Runs steps without this check, because the specification must kill a mutant of their writes. */
  public <T> T suspendedDuring(Supplier<T> steps) {
    isSuspended = true;
    try {
      return steps.get();
    } finally {
      isSuspended = false;
    }
  }

  /**
   * Checks the step that has just run, given the store's contents around it.
   *
   * @throws RuleViolation if the step has not recorded a change
   */
  public void check(String action, MemorySnapshot before, MemorySnapshot after) {
    if (isSuspended || before == after) {
      return;
    }
    for (Entry entry : diff.changedBetween(before, after)) {
      if (entry.stored() != null && CHECKED.contains(entry.kind()) && !isRecorded(entry)) {
        throw new RuleViolation(NAME, action + " " + entry.describe() + ", but records no Change for it, so validate "
            + "would reject its journal. If the specification has this effect, " + remedy(entry));
      }
    }
  }

  private boolean isRecorded(Entry entry) {
    for (Attempt attempt : attempts) {
      for (Change change : attempt.registry().changes()) {
        if (covers(change, entry)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean covers(Change change, Entry entry) {
    StoredKey key = entry.stored();
    return switch (change) {
      case Change.OfRecord of -> key.kind() == Kinds.NODE && of.node().equals(key.node());
      // A new or deleted heartbeat ends the votes against its node.
      case Change.OfHeartbeat of ->
          (key.kind() == Kinds.HEARTBEAT || isDeletedVote(entry)) && of.node().equals(key.node());
      case Change.OfSuspicion of -> key.kind() == Kinds.SUSPICION && !isDeletedVote(entry)
          && of.target().equals(key.node()) && of.voter().equals(key.voter());
      case Change.OfView _ -> key.kind() == Kinds.VIEW_NUMBER;
      case Change.OfPrimary _ -> key.kind() == Kinds.PRIMARY;
      case Change.OfEntry<?> _,Change.OfPlacement _,Change.OfForgotten _,Change.OfElection _ -> false;
    };
  }

  private static boolean isDeletedVote(Entry entry) {
    return entry.kind() == Kinds.SUSPICION && entry.change() == EntryChange.DELETE;
  }

  private static String remedy(Entry entry) {
    return isDeletedVote(entry)
        ? "replace the vote with one that does not count, as conformance/add-an-action.md shows"
        : "write it with a method of WritableRegistry that calls recordChange";
  }
}
