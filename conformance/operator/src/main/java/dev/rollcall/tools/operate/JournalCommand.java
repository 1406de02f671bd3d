package dev.rollcall.tools.operate;

import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Range;
import dev.rollcall.tools.cli.Rollcall;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "journal",
    description = {
        "Prints the journal of a cluster as JSON lines.",
        "",
        "Prints one event per line, oldest first. Nodes record events only while their journal is enabled. "
            + "docs/formats.md lists the fields."},
    footer = {
        "", Rollcall.EXIT_CODES + " Here 0 means only that all events were printed.",
        "", "Example:",
        "  scripts/rollcall journal --cluster orders --limit 100"})
final class JournalCommand implements Callable<Integer> {
  @Mixin
  private RealCluster cluster;

  @Option(names = "--after", paramLabel = "VERSIONSTAMP",
      description = "Print only the events after this versionstamp.")
  private String after;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "" + Long.MAX_VALUE,
      description = "Print at most N events (default: all).")
  @Range("0.." + Long.MAX_VALUE)
  private long limit;

  @Option(names = "--snapshot",
      description = "Print the current state of the store as one line, which 'validate' can use as its initial state.")
  private boolean snapshot;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (snapshot) {
      Options.refuse(command, "with --snapshot", "--after", "--limit");
    }
    Versionstamp start = after();
    return cluster.withStore("; to continue from the last line, pass its versionstamp to --after", store -> {
      try {
        return export(store, start);
      } catch (DamagedValueException e) {
        throw new BadInputException(e.getMessage() + resumeHint(cluster.keys(), e.key()));
      }
    });
  }

  private int export(Store store, Versionstamp start) {
    if (snapshot) {
      cluster.warnIfUnknown(store);
      System.out.println(JournalLines.line(JournalSnapshot.read(store, cluster.keys())));
    } else if (new JournalReader(store, cluster.keys()).read(start, limit,
        entry -> Rollcall.print(JournalLines.line(entry))) == 0) {
      cluster.warnIfUnknown(store);
      System.err.println("no events; check that the nodes have the journal enabled");
    }
    return Rollcall.VERIFIED;
  }

  private static String resumeHint(Keys keys, Bytes key) {
    int begin = keys.journal().length();
    boolean hasVersionstamp = key.length() >= begin + Versionstamp.LENGTH && key.get(begin) >= 0;
    return hasVersionstamp ? "; to continue after it: --after " + JournalLines.text(Versionstamp.at(key, begin)) : "";
  }

  private Versionstamp after() {
    try {
      return after == null ? Versionstamp.NONE : JournalLines.versionstamp(after);
    } catch (IllegalArgumentException e) {
      throw new BadInputException("--after " + after
          + ": give the versionstamp of a line, which has 20 hexadecimal digits");
    }
  }
}
