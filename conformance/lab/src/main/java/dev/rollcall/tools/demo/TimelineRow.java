package dev.rollcall.tools.demo;

import dev.rollcall.NodeState;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.demo.Theme.Style;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.util.List;

/** Formats a snapshot of the cluster as one line of the timeline, with a column per member. Immutable. */
final class TimelineRow {
  /** The legend's entries, printed two per line if the terminal is wide enough. */
  private static final List<String> LEGEND = List.of(
      "  *   primary, with a valid lease", "o   former primary with an expired lease",
      "  ?   suspected of being dead", "x   marked as failed",
      "  v7  its view number", "##  remaining lease",
      "  zzz paused     cut  no store", "2|3 reaches 2 members, misses 3");

  /**
   * The width of a member's column without the lease bar. It fits two status symbols, the view number, a
   * three-character label and spaces.
   */
  private static final int BASE_WIDTH = 11;
  private static final int TAG_WIDTH = 3;

  private final Theme theme;
  private final boolean narrow;
  private final int bar;

  /** Creates a formatter for the given terminal width. On a narrow terminal, the lease bar is one character. */
  TimelineRow(Theme theme, int width) {
    this.theme = theme;
    this.narrow = width < TimelineView.WIDTH;
    this.bar = narrow ? 1 : Scene.LEASE_PARTS;
  }

  List<String> legend() {
    TextTable table = new TextTable().texts("", "");
    for (int i = 0; i < LEGEND.size(); i += 2) {
      if (narrow) {
        table.row(LEGEND.get(i));
        table.row("  " + LEGEND.get(i + 1));
      } else {
        table.row(LEGEND.get(i), LEGEND.get(i + 1));
      }
    }
    return table.lines();
  }

  String header(Scene scene) {
    StringBuilder line = new StringBuilder("     ");
    scene.lanes().forEach(member -> line.append(pad("   " + member.node(), BASE_WIDTH + bar)));
    return theme.paint(Style.HEADER, line.toString().stripTrailing());
  }

  String line(Scene scene) {
    boolean split = scene.acting().size() > 1;
    StringBuilder line = new StringBuilder(theme.paint(split ? Style.BAD : Style.DIM,
        VirtualTime.clock(scene.at()) + (split ? "!" : " ")));
    for (Scene.Lane member : scene.lanes()) {
      line.append(storeMark(member)).append(claimMark(member));
      String tag = tag(member, scene.lanes().size());
      line.append(body(member)).append(' ').append(theme.paint(Style.FAULT, tag))
          .append(" ".repeat(TAG_WIDTH + 1 - tag.length()));
    }
    return line.toString().stripTrailing();
  }

  private String storeMark(Scene.Lane member) {
    return member.record() == NodeState.FAILED ? theme.paint(Style.BAD, "x")
        : member.suspectedBy().isEmpty() ? " " : theme.paint(Style.WARNING, "?");
  }

  private String claimMark(Scene.Lane member) {
    return member.isPrimary() ? theme.paint(Style.PRIMARY, "*")
        : member.believesPrimary() ? theme.paint(Style.WARNING, "o") : " ";
  }

  private String body(Scene.Lane member) {
    if (!member.joined()) {
      String where = member.up() ? "out" : "down";
      return theme.paint(Style.DIM, where) + " ".repeat(4 + bar - where.length());
    }
    String view = member.view() == 0 ? "join" : pad("v" + member.view(), 4);
    return view + theme.paint(member.hasLease() ? Style.GOOD : Style.BAD,
        theme.bar(bar, Math.min(bar, member.leaseParts())));
  }

  private static String tag(Scene.Lane member, int members) {
    int lost = member.unreachable().size();
    return member.paused() ? "zzz" : member.cut() ? "cut" : lost > 0 ? (members - lost) + "|" + lost : "";
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
