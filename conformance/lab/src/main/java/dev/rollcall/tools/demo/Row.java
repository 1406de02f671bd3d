package dev.rollcall.tools.demo;

import dev.rollcall.NodeState;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.demo.Theme.Style;
import dev.rollcall.tools.simulate.VirtualTime;
import java.util.List;

/** A moment as a line of the timeline, one lane a member. Stateless but for its ink. */
final class Row {
  /** Signs and what they mean, two in a row where there is room. */
  private static final List<String> LEGEND = List.of(
      "  *   primary, with a valid lease", "o   former primary with an expired lease",
      "  ?   suspected of being dead", "x   marked as failed",
      "  v7  its view number", "##  remaining lease",
      "  zzz paused     cut  no store", "2|3 reaches 2 members, misses 3");

  /** Two marks, a view and a tag, with their gaps. */
  private static final int SIGNS = 11;
  private static final int TAG = 3;

  private final Theme theme;
  private final boolean narrow;
  private final int bar;

  /**
   * @param width of the terminal; where it is narrow, a lease is shown as one sign
   */
  Row(Theme theme, int width) {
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

  String head(Scene scene) {
    StringBuilder line = new StringBuilder("     ");
    scene.lanes().forEach(member -> line.append(pad("   " + member.node(), SIGNS + bar)));
    return theme.paint(Style.HEAD, line.toString().stripTrailing());
  }

  String line(Scene scene) {
    boolean split = scene.acting().size() > 1;
    StringBuilder line = new StringBuilder(theme.paint(split ? Style.BAD : Style.QUIET,
        VirtualTime.clock(scene.at()) + (split ? "!" : " ")));
    for (Scene.Lane member : scene.lanes()) {
      line.append(storeMark(member)).append(claimMark(member));
      String tag = tag(member, scene.lanes().size());
      line.append(body(member)).append(' ').append(theme.paint(Style.TROUBLE, tag))
          .append(" ".repeat(TAG + 1 - tag.length()));
    }
    return line.toString().stripTrailing();
  }

  private String storeMark(Scene.Lane member) {
    return member.record() == NodeState.FAILED ? theme.paint(Style.BAD, "x")
        : member.suspectedBy().isEmpty() ? " " : theme.paint(Style.DOUBTFUL, "?");
  }

  private String claimMark(Scene.Lane member) {
    return member.isPrimary() ? theme.paint(Style.PROUD, "*")
        : member.believesPrimary() ? theme.paint(Style.DOUBTFUL, "o") : " ";
  }

  private String body(Scene.Lane member) {
    if (!member.joined()) {
      String where = member.up() ? "out" : "down";
      return theme.paint(Style.QUIET, where) + " ".repeat(4 + bar - where.length());
    }
    String view = member.view() == 0 ? "join" : pad("v" + member.view(), 4);
    return view + theme.paint(member.hasLease() ? Style.GOOD : Style.BAD,
        theme.bar(bar, Math.min(bar, member.leaseParts())));
  }

  private static String tag(Scene.Lane member, int members) {
    int lost = member.lost().size();
    return member.paused() ? "zzz" : member.cut() ? "cut" : lost > 0 ? (members - lost) + "|" + lost : "";
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
