package dev.rollcall.tools.accept;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.harness.SimulatedCluster;
import dev.rollcall.tools.harness.TrackedTransaction;
import dev.rollcall.tools.harness.TrackedTransaction.Access;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.MembershipSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Lists the keys on which each action has a read conflict, and those that it writes. The table is for review: an
 * additional key can cause needless conflicts, whereas {@code ConflictRule} finds a missing one. It runs every enabled
 * step in every state of the given traces, so an action needs no trace of its own. Not thread-safe.
 */
final class FootprintTable {
  private final Map<String, Map<Access, Set<String>>> byAction = new TreeMap<>();

  private record Accessed(Access access, KeyRange range) {}

  private FootprintTable() {}

  /** Returns the table of a system's own actions. The system must conform to the traces. */
  static String of(MembershipFactory factory, List<Path> traces) throws IOException {
    FootprintTable table = new FootprintTable();
    for (Path file : traces) {
      Trace trace = ItfReader.readAll(file);
      try (MembershipSystem system = (MembershipSystem) factory.start(trace.header(), trace.states().get(0))) {
        table.addEnabledSteps(system);
        for (TraceState state : trace.states().subList(1, trace.states().size())) {
          system.perform(state.action(), state.params());
          table.addEnabledSteps(system);
        }
      }
    }
    return table.byAction.keySet().stream().map(table::rows).collect(Collectors.joining("\n"));
  }

  private void addEnabledSteps(MembershipSystem system) {
    SimulatedCluster cluster = system.driver().cluster();
    Object before = system.snapshot();
    for (ActionInstance step : system.instances().stream().filter(each -> system.isOwn(each.action())).toList()) {
      List<Accessed> accessed = new ArrayList<>();
      // Only on current data: an attempt on an outdated snapshot has the footprint of an earlier state.
      StepResult result = cluster.shared().intercepting(transaction -> tracking(transaction, accessed),
          () -> system.footprints().repeat(step));
      system.restore(before);
      if (result instanceof StepResult.Performed) {
        KeyRoles roles = new KeyRoles(cluster, cluster.nodeOf(cluster.processOf(step.params())), step);
        accessed.forEach(each -> keys(step.action(), each.access()).add(roles.name(each.range())));
      }
    }
  }

  private static Transaction tracking(Transaction transaction, List<Accessed> accessed) {
    return new TrackedTransaction(transaction) {
      @Override
      protected void onKey(Access access, Bytes key) {
        onRange(access, KeyRange.single(key));
      }

      @Override
      protected void onRange(Access access, KeyRange range) {
        accessed.add(new Accessed(access, range));
      }
    };
  }

  private Set<String> keys(String action, Access access) {
    return byAction.computeIfAbsent(action, _ -> new EnumMap<>(Access.class))
        .computeIfAbsent(access, _ -> new TreeSet<>());
  }

  private String rows(String action) {
    return action + "\n" + row("reads in conflict:", withoutCovered(keys(action, Access.READ)))
        + row("writes:", keys(action, Access.WRITE));
  }

  private static String row(String label, Set<String> keys) {
    return keys.isEmpty() ? "" : "  " + label + " " + String.join(" ", keys) + "\n";
  }

  /** Omits the single keys that a range covers. */
  private static Set<String> withoutCovered(Set<String> keys) {
    List<String> prefixes =
        keys.stream().filter(key -> key.endsWith("/*")).map(key -> key.substring(0, key.length() - 1)).toList();
    return keys.stream().filter(key -> key.endsWith("/*") || prefixes.stream().noneMatch(key::startsWith))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
