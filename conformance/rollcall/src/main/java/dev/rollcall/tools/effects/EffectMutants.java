package dev.rollcall.tools.effects;

import dev.rollcall.conformance.explore.StoreEffects;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.effects.StoreDiff.Entry;
import dev.rollcall.tools.effects.StoreDiff.EntryChange;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.SharedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Derives mutants from a step's writes, for each kind of store entry. If the step inserts, updates or deletes such
 * entries, a mutant drops that write. If the step leaves them unchanged, a mutant deletes them. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // Mutants are looked up for each entry after each step.
final class EffectMutants {
  private static final int KINDS = Kinds.all().size();
  private static final int CHANGES = EntryChange.values().length;

  private final SharedStore shared;
  private final StoreDiff diff;
  private final JournalRule journalRule;
  private final ProcessDriver driver;
  private final Map<String, Mutant[]> byAction = new HashMap<>();

  EffectMutants(ProcessDriver driver, StepWrites writes) {
    this.shared = driver.cluster().shared();
    this.diff = writes.diff();
    this.journalRule = writes.journalRule();
    this.driver = driver;
  }

  /** Returns the mutants of an action, given the store diff of one of its steps. */
  List<StoreEffects.Mutant> of(String action, List<Entry> entries) {
    Mutant[] known = byAction.computeIfAbsent(action, _ -> new Mutant[2 * KINDS * CHANGES]);
    List<StoreEffects.Mutant> mutants = new ArrayList<>(entries.size());
    int previous = -1;
    for (Entry entry : entries) {
      int index = index(entry);
      if (known[index] == null) {
        known[index] = new Mutant(name(action, entry), index);
      }
      if (index != previous) {
        mutants.add(known[index]);
      }
      previous = index;
    }
    return mutants;
  }

  private static int index(Entry entry) {
    return ((entry.isOfElections() ? KINDS : 0) + entry.kind().index()) * CHANGES + entry.change().ordinal();
  }

  /** Returns a mutant name such as {@code NodeJoin.drops-insert-of-receipt}. */
  private static String name(String action, Entry entry) {
    String fault = entry.change() == EntryChange.NONE ? "wipes-" : "drops-" + entry.change() + "-of-";
    String data = (entry.isOfElections() ? "election-" : "") + entry.kind();
    return action + "." + (fault + data).toLowerCase(Locale.ROOT);
  }

  private final class Mutant implements StoreEffects.Mutant {
    private final String name;
    private final int index;

    Mutant(String name, int index) {
      this.name = name;
      this.index = index;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public <T> T during(Supplier<T> steps) {
      return journalRule.suspendedDuring(
          () -> shared.amendingCommits((store, before) -> amend(driver.withinStep(store), before), steps));
    }

    private void amend(Store store, MemorySnapshot before) {
      List<Entry> entries = diff.between(before, shared.contents());
      store.run(transaction -> entries.stream().filter(entry -> index(entry) == index).forEach(entry -> {
        if (entry.change() == EntryChange.NONE || entry.change() == EntryChange.INSERT) {
          transaction.clear(entry.key());
        } else {
          transaction.set(entry.key(), entry.before());
        }
      }));
    }
  }
}
