package dev.rollcall.tools.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The headings under which the help of a long command lists its options. They affect only the help, unlike picocli's
 * {@code ArgGroup}, which also changes parsing and cannot contain a mixin.
 */
final class OptionGroups {
  /** A heading with its space-separated options. Commands share groups, so a command may lack some of the options. */
  private record Group(String heading, String options) {}

  private static final Group CLUSTER = new Group("Cluster", "--cluster --cluster-file --directory --prefix");
  private static final Group STORE = new Group("Store", "--store --cluster-file --every-transition");
  private static final Group PROGRAM =
      new Group("Checking another program", "--exec --exec-timeout --rare --strict-choices");
  private static final Group SPEC =
      new Group("Specification", "--spec --cfg --library --max-states --no-export --unlogged --traces --tlc");
  private static final Group LATENCY = new Group("Store latency", "--round-trip --read-version");

  private static final Map<String, List<Group>> GROUPS = Map.of(
      "verify", List.of(
          new Group("What to verify", "--quick --full --deep --minutes --list"),
          new Group("While you make a change", "--watch --fail-fast --accept --fresh"),
          new Group("Output", "--details --out"),
          STORE, PROGRAM, SPEC),
      "check", List.of(
          new Group("Models", "--list --pin --print-cfg"),
          SPEC,
          new Group("Distributed checking", "--distributed --local-workers --worker-heap --host --port --patience")),
      "explore", List.of(new Group("What to check", "--list --skip --mutant --workers"), PROGRAM, SPEC),
      "replay", List.of(
          new Group("Reading traces", "--system --action-from --params-from --ignore --limit"), STORE, PROGRAM, SPEC),
      "report", List.of(new Group("Schedules and journals", "--without --votes"), PROGRAM, SPEC),
      "validate", List.of(
          new Group("Following a live cluster", CLUSTER.options() + " --time"),
          new Group("Reading a journal or log", "--votes --limit"),
          SPEC),
      "node", List.of(
          CLUSTER,
          new Group("This node", "--id --address --actors --journal --leave-timeout"),
          new Group("Failure detection", "--lease --failure-timeout --max-drift --votes --successors"),
          new Group("Probes", "--probe-port --probe-secret-file --join-awaits-probes")),
      "simulate", List.of(
          new Group("What to run", "--seeds --first-seed --full --seed --schedule --scenario --minutes --uniform"),
          new Group("Cluster and faults", "--nodes --faults --lasts --without"),
          LATENCY,
          new Group("Output", "--save --journal --out")),
      "recover", List.of(
          new Group("What to measure", "--histories --seed --limit"),
          new Group("Cluster", "--nodes --votes --probes --lease --failure-timeout"),
          LATENCY,
          new Group("Output", "--timeline --out")));

  private OptionGroups() {}

  /** Returns a command's options by heading. Those in no group come last, sorted by name, with the help at the end. */
  static Map<String, List<OptionSpec>> of(CommandSpec command) {
    Map<String, List<OptionSpec>> groups = new LinkedHashMap<>();
    List<OptionSpec> others = new ArrayList<>(command.options());
    for (Group group : GROUPS.getOrDefault(command.name(), List.of())) {
      List<OptionSpec> options =
          Stream.of(group.options().split(" ")).map(command::findOption).filter(Objects::nonNull).toList();
      groups.put(group.heading(), options);
      others.removeAll(options);
    }
    others.sort(Comparator.comparing((OptionSpec option) -> option.usageHelp() || option.versionHelp())
        .thenComparing(OptionSpec::longestName));
    groups.put(groups.isEmpty() ? "Options" : "Other options", others);
    return groups;
  }
}
