package dev.rollcall.tools.operate;

import dev.rollcall.doctor.Defect;
import dev.rollcall.doctor.Doctor;
import dev.rollcall.doctor.Examination;
import dev.rollcall.doctor.Removal;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Rollcall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "doctor",
    description = {
        "Checks the stored data of a cluster for damage.",
        "",
        "Reads all data of the cluster, and lists each damaged, orphaned or inconsistent entry with advice. The "
            + "cluster can keep running: the command reads in many short transactions that cause no conflicts, and "
            + "checks each entry in the same transaction as the entries it depends on. It writes nothing without "
            + "--remove. If a process has 200,000 or more actors or elections, its stored count of them is not "
            + "checked.",
        "",
        "--remove removes only unused entries: heartbeats of nodes that send none; suspicions that are damaged or "
            + "refer to a heartbeat that was never sent; damaged receipts, failures, evictions, 'availability' "
            + "and 'required' entries; view changes that are damaged, expired or impossible; 'placed' and 'arrivals' "
            + "entries of actors that are not placed there; counters of hosts that are gone and have no actors; and "
            + "keys that no release writes, in ranges that members read in full. The transaction that removes an "
            + "entry checks it again, and is not journaled. It never removes the record of a node, the primary, a "
            + "placement, the view number, the incarnation counter or the format."},
    footer = {
        "", DoctorCommand.JSON_FIELDS,
        "", "Before a repair by hand, read docs/recovery.md.",
        "Exit codes: 0 no defects, or all were removed; 1 defects remain; 2 bad usage, no such cluster, no terminal "
            + "for the confirmation, or a store error.",
        "", "Examples:",
        "  scripts/rollcall doctor --cluster orders",
        "  scripts/rollcall doctor --cluster orders --remove"})
final class DoctorCommand implements Callable<Integer> {
  static final String JSON_FIELDS = """
      Fields of --json (later releases may add more):
        cluster, time, entries
            The name, the time at the end, and the number of entries read.
        defects[].kind
            'damaged': the value is invalid. 'unknown': this release does not write
            it. 'orphaned': its node, process or placement does not exist.
            'inconsistent': it contradicts another entry, or is missing.
        defects[].key, defects[].problem, defects[].advice
            The key, what is wrong and what to do, one line each.
        defects[].removable
            Whether --remove removes the entry.
        defects[].removal
            Only with --remove: 'removed'; 'changed' if the entry had changed and
            was skipped; 'conflict' if you should run the command again.""";

  @Mixin
  private RealCluster cluster;

  @Option(names = "--json", description = "Print one line of JSON. With --remove, this requires --yes.")
  private boolean json;

  @Option(names = "--remove", description = "Remove the removable entries, after confirmation.")
  private boolean remove;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (!remove) {
      Options.refuse(command, "without --remove", "--yes");
    }
    if (json && remove && !yes) {
      throw new BadInputException("--json cannot ask for confirmation, so --remove requires --yes");
    }
    return cluster.withStore(remove ? "; some entries may already have been removed: run the command again" : "",
        this::examine);
  }

  private int examine(Store store) {
    Doctor doctor = new Doctor(store, cluster.keys().cluster());
    Examination examination =
        doctor.examine().orElseThrow(() -> cluster.unknown(new StatusReader(store, cluster.keys().cluster())));
    if (!json) {
      DoctorReport.lines(cluster.name(), examination).forEach(System.out::println);
    }
    List<Defect> removable = examination.defects().stream().filter(defect -> remove && defect.removable()).toList();
    Map<Defect, Removal> removals = new LinkedHashMap<>();
    if (!removable.isEmpty() && (yes || confirm(removable.size()))) {
      for (Defect defect : removable) {
        Removal removal = doctor.remove(defect);
        removals.put(defect, removal);
        if (!json) {
          System.out.println(line(defect, removal));
        }
      }
    }
    // Scan the store again, because removing one key can also fix another key's defect.
    Examination left = removals.isEmpty() ? examination : doctor.examine().orElse(examination);
    if (json) {
      System.out.println(DoctorReport.json(cluster.name(), cluster.clock().now(), examination, removals));
    } else if (!removals.isEmpty()) {
      System.out.println(DoctorReport.summary(cluster.name(), left));
    }
    return Rollcall.exitCode(left.defects().isEmpty());
  }

  private boolean confirm(int count) {
    return cluster.environment().operator().confirmRemoval(count == 1 ? "this key" : "these " + count + " keys",
        "keys");
  }

  private static String line(Defect defect, Removal removal) {
    return switch (removal) {
      case REMOVED -> "Removed " + defect.path() + ".";
      case CHANGED -> "Left " + defect.path() + " alone: it has changed meanwhile.";
      case CONFLICT -> "Could not remove " + defect.path() + ": a concurrent transaction conflicted. Try again.";
    };
  }
}
