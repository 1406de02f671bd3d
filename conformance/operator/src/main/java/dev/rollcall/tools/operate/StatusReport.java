package dev.rollcall.tools.operate;

import dev.rollcall.Electorate;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.HostStatus;
import dev.rollcall.status.LeaderStatus;
import dev.rollcall.status.NodeStatus;
import dev.rollcall.status.SuspicionStatus;
import dev.rollcall.text.ControlCharacters;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a status as text and as JSON. {@code status --help} lists the JSON fields. Stateless. */
public final class StatusReport {
  private static final int MAX_MEMBERS_IN_SUMMARY = 12;

  private StatusReport() {}

  public static List<String> lines(ObservedCluster observed) {
    return Stream.of(summary(observed), nodes(observed), suspicions(observed.status()), actors(observed.status()),
        elections(observed.status())).flatMap(List::stream).toList();
  }

  /** Returns the lines that summarize the whole cluster. */
  public static List<String> summary(ObservedCluster observed) {
    ClusterStatus status = observed.status();
    return List.of(
        "Cluster  " + status.cluster() + ", format " + status.format() + ", at "
            + observed.at().truncatedTo(ChronoUnit.SECONDS),
        "Primary  " + primary(status),
        "View     " + view(status.view()),
        "Quorum   " + quorum(observed),
        "Votes    " + status.electorate().votes() + " to mark a node as failed");
  }

  private static String primary(ClusterStatus status) {
    return status.primary()
        .map(primary -> primary.node() + ", incarnation " + primary.incarnation() + ", term " + primary.term()
            + ", elected " + primary.electedAt().truncatedTo(ChronoUnit.SECONDS))
        .orElse(status.term() == 0 ? "none was ever elected" : "none since term " + status.term());
  }

  private static String view(MembershipView view) {
    String size = "number " + view.number() + ", members " + view.size();
    return view.size() == 0 || view.size() > MAX_MEMBERS_IN_SUMMARY ? size
        : size + ": " + String.join(" ", names(view.members()));
  }

  private static String quorum(ObservedCluster observed) {
    Electorate electorate = observed.status().electorate();
    String others = " (doomed " + electorate.doomed().size() + ", Joining " + electorate.joining().size() + ", Failed "
        + observed.status().failed().size() + ")";
    if (electorate.living().isEmpty()) {
      return "no living nodes; the next node joins without a quorum" + others;
    }
    long beating = observed.activeWithRecentHeartbeat().stream().filter(electorate.living()::contains).count();
    return electorate.quorumSize() + " of the " + electorate.living().size() + " living" + others
        + (observed.sample().isZero() ? "" : "; living with a recent heartbeat: " + beating
            + (beating < electorate.quorumSize() ? ", which is NO QUORUM until the others are doomed" : ""));
  }

  private static List<String> nodes(ObservedCluster observed) {
    if (observed.status().nodes().isEmpty()) {
      return List.of("", "There are no nodes.");
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("node", "state", "incarnation", "heartbeat", "lease", "address", "tags"));
    observed.status().nodes().forEach(node -> rows.add(List.of(node.node().toString(), node.state().specName(),
        Long.toString(node.incarnation()), age(observed, node),
        node.leaseDuration().map(Seconds::text).orElse("not stated"), ControlCharacters.escape(node.address()),
        node.tags().values().entrySet().stream()
            .map(tag -> ControlCharacters.escape(tag.getKey() + "=" + tag.getValue()))
            .collect(Collectors.joining(" ")))));
    return Stream.concat(Stream.of(""), aligned(rows)).toList();
  }

  /** Pads each column to its widest cell. A cell that ends its line does not widen the column. */
  private static Stream<String> aligned(List<List<String>> rows) {
    StringBuilder format = new StringBuilder();
    for (int column = 0; column < rows.get(0).size(); column++) {
      int width = 1;
      for (List<String> row : rows) {
        if (!row.subList(column + 1, row.size()).stream().allMatch(String::isEmpty)) {
          width = Math.max(width, row.get(column).length());
        }
      }
      format.append("%-").append(width).append("s  ");
    }
    return rows.stream().map(row -> String.format(Locale.ROOT, format.toString(), row.toArray()).stripTrailing());
  }

  private static String age(ObservedCluster observed, NodeStatus node) {
    return observed.ages().age(node.node()).map(age -> {
      if (observed.sample().isZero() && age.beatWithin().isEmpty()) {
        return "not watched";
      }
      return observed.isFresh(node.node())
          ? "seen within " + Seconds.text(age.beatWithin().orElseThrow()) : "none for " + Seconds.text(age.still());
    }).orElse("none");
  }

  private static List<String> suspicions(ClusterStatus status) {
    Map<NodeId, List<SuspicionStatus>> byTarget = status.suspicions().stream()
        .collect(Collectors.groupingBy(SuspicionStatus::target, TreeMap::new, Collectors.toList()));
    List<String> lines = new ArrayList<>(byTarget.isEmpty() ? List.of() : List.of(""));
    byTarget.forEach((target, votes) -> lines.add("Suspected: " + target + ", by " + votes.stream()
        .map(vote -> vote.voter() + (vote.counts() ? "" : " (no longer counts)")).collect(Collectors.joining(", "))));
    return lines;
  }

  private static List<String> actors(ClusterStatus status) {
    if (status.hosts().isEmpty() && status.failingHosts().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add("Actors   " + status.actorsPlaced() + " placed" + (status.actorsDue() == 0 ? ""
        : ", " + status.actorsDue() + " of them due to move"
            + (status.primary().isPresent() ? "" : ", and there is no primary to move them")
            + (status.primary().isPresent() && status.takers().isEmpty() ? ", and no node takes actors" : "")));
    addHosts(lines, "  at     ", status, host -> !host.due());
    addHosts(lines, "  due    ", status, host -> host.due() && !host.released());
    addHosts(lines, "  released by ", status, HostStatus::released);
    if (!status.failingHosts().isEmpty()) {
      lines.add("  failing to start actors: " + String.join(" ", names(status.failingHosts())));
    }
    return List.copyOf(lines);
  }

  private static void addHosts(List<String> lines, String head, ClusterStatus status, Predicate<HostStatus> which) {
    String hosts = status.hosts().stream().filter(which)
        .map(host -> host.host().node()
            + (host.due() && !host.released() ? ", incarnation " + host.host().incarnation() : "") + ": "
            + host.placed())
        .collect(Collectors.joining("; "));
    if (!hosts.isEmpty()) {
      lines.add(head + hosts);
    }
  }

  private static List<String> elections(ClusterStatus status) {
    if (status.leaders().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add("Elections  " + status.electionsLed() + (status.electionsLost() == 0 ? ""
        : ", " + status.electionsLost() + " of them without a living leader until a candidate takes them"));
    addLeaders(lines, "  led by   ", status, leader -> !leader.lost());
    addLeaders(lines, "  lost by  ", status, LeaderStatus::lost);
    return List.copyOf(lines);
  }

  private static void addLeaders(
      List<String> lines, String head, ClusterStatus status, Predicate<LeaderStatus> which) {
    String leaders = status.leaders().stream().filter(which)
        .map(
            leader -> leader.process().node() + (leader.lost() ? ", incarnation " + leader.process().incarnation() : "")
                + ": " + (leader.elections().isEmpty() ? leader.led() : String.join(" ", leader.elections())))
        .collect(Collectors.joining("; "));
    if (!leaders.isEmpty()) {
      lines.add(head + leaders);
    }
  }

  /** Returns the report as one line of ASCII JSON. */
  public static String json(ObservedCluster observed) {
    ClusterStatus status = observed.status();
    Electorate electorate = status.electorate();
    return JsonLine.of(JsonLine.object(
        "cluster", status.cluster(),
        "time", observed.at().truncatedTo(ChronoUnit.MILLIS).toString(),
        "sampleSeconds", Seconds.number(observed.sample()),
        "format", status.format(),
        "view", JsonLine.object("number", status.view().number(), "members", names(status.view().members())),
        "primary", JsonLine.object("term", status.term(),
            "node", status.primary().map(holder -> holder.node().value()),
            "incarnation", status.primary().map(PrimaryInfo::incarnation),
            "electedAt", status.primary().map(holder -> holder.electedAt().toString())),
        "electorate", JsonLine.object("active", names(electorate.active()), "joining", names(electorate.joining()),
            "doomed", names(electorate.doomed()), "failed", names(status.failed()),
            "living", electorate.living().size(), "quorum", electorate.quorumSize(), "votes", electorate.votes()),
        "nodes", status.nodes().stream().map(node -> node(observed, node)).toList(),
        "suspicions", status.suspicions().stream().map(StatusReport::suspicion).toList(),
        // canBeMoved is false if there is no primary, because only the primary moves actors.
        "actors", JsonLine.object("placed", status.actorsPlaced(), "due", status.actorsDue(),
            "released", status.actorsReleased(), "canBeMoved", status.primary().isPresent(),
            "hosts", status.hosts().stream().map(StatusReport::host).toList(),
            "takers", names(status.takers()), "failingHosts", names(status.failingHosts())),
        "elections", JsonLine.object("led", status.electionsLed(), "lost", status.electionsLost(),
            "leaders", status.leaders().stream().map(StatusReport::leader).toList())));
  }

  private static Map<String, Object> node(ObservedCluster observed, NodeStatus node) {
    Optional<HeartbeatAges.Age> age = observed.ages().age(node.node());
    return JsonLine.object("node", node.node().value(), "state", node.state().specName(),
        "incarnation", node.incarnation(), "address", node.address(),
        "leaseSeconds", node.leaseDuration().map(Seconds::number), "tags", node.tags().values(),
        "heartbeat", node.heartbeat().map(beat -> JsonLine.object(
            "incarnation", beat.incarnation(), "counter", beat.counter(),
            "stillSeconds", age.map(HeartbeatAges.Age::still).map(Seconds::number),
            "beatWithinSeconds", age.flatMap(HeartbeatAges.Age::beatWithin).map(Seconds::number))));
  }

  private static Map<String, Object> suspicion(SuspicionStatus vote) {
    return JsonLine.object("target", vote.target().value(), "voter", vote.voter().value(),
        "voterIncarnation", vote.voterIncarnation(), "seenIncarnation", vote.seen().incarnation(),
        "seenCounter", vote.seen().counter(), "counts", vote.counts());
  }

  private static Map<String, Object> host(HostStatus host) {
    return JsonLine.object("node", host.host().node().value(), "incarnation", host.host().incarnation(),
        "placed", host.placed(), "due", host.due(), "released", host.released());
  }

  private static Map<String, Object> leader(LeaderStatus leader) {
    return JsonLine.object("node", leader.process().node().value(), "incarnation", leader.process().incarnation(),
        "led", leader.led(), "names", leader.elections(), "lost", leader.lost());
  }

  private static List<String> names(Collection<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).toList();
  }
}
