package dev.rollcall.tools.demo;

import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.demo.Theme.Style;
import dev.rollcall.tools.simulate.cluster.Fleet;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Prints a simulated cluster's timeline: a row after each change, and periodically in between. Not thread-safe. */
public final class TimelineView {
  private static final Duration FRAME = Duration.ofMillis(500);
  private static final Duration ROW_EVERY = Duration.ofSeconds(5);
  private static final int ROWS_PER_HEADER = 30;
  /** The width of the timeline in columns, unless the terminal is narrower. */
  static final int WIDTH = 80;
  private static final String INDENT = "      ";

  private static final Duration CAPTION_PAUSE = Duration.ofMillis(700);
  private static final Duration PAUSE_PER_CHARACTER = Duration.ofMillis(9);

  private final Fleet fleet;
  private final StatusReader reader;
  private final TimelineRow row;
  private final Theme theme;
  private final PrintStream out;
  private final Speed speed;
  private final int width;
  private Scene last;
  private long shownAtNanos;
  private int rows;
  private boolean afterBlank;

  /** The playback speed in virtual seconds per real second. An infinite rate also skips the pauses for captions. */
  public record Speed(CommandClock clock, double rate) {
    public static final Speed FAST = new Speed(CommandClock.REAL, Double.POSITIVE_INFINITY);

    private void pause(Duration time) {
      if (Double.isFinite(rate)) {
        clock.pause(time);
      }
    }
  }

  /**
   * Creates a timeline for a terminal of {@code width} columns. The simulated cluster must already have all its
   * members.
   */
  public TimelineView(Fleet fleet, Store store, Theme theme, PrintStream out, Speed speed, int width) {
    this.fleet = fleet;
    this.reader = new StatusReader(store, Fleet.CLUSTER);
    this.row = new TimelineRow(theme, width);
    this.width = Math.min(width, WIDTH);
    this.theme = theme;
    this.out = out;
    this.speed = speed;
    this.last = Scene.of(fleet, reader);
  }

  /** Prints the legend and starts the timeline. */
  void open() {
    row.legend().forEach(line -> out.println(theme.paint(Style.DIM, line)));
    nextFrame();
  }

  /** Prints a caption, and pauses long enough for the user to read it. */
  void say(String text) {
    frame();
    out.println();
    afterBlank = true;
    wrapped(text).forEach(line -> out.println(INDENT + theme.paint(Style.CAPTION, line)));
    out.println();
    out.flush();
    speed.pause(CAPTION_PAUSE.plus(PAUSE_PER_CHARACTER.multipliedBy(text.length())));
  }

  void pass(Duration time) {
    fleet.time().pass(time);
  }

  /** Advances time until the condition holds, plus one frame to display it. Returns false on timeout. */
  boolean until(BooleanSupplier condition, Duration timeout) {
    boolean held = fleet.passUntil(condition, timeout).isPresent();
    fleet.time().pass(FRAME);
    return held;
  }

  private void nextFrame() {
    fleet.time().at(fleet.time().nowNanos() + FRAME.toNanos(), () -> {
      speed.pause(Duration.ofNanos((long) (FRAME.toNanos() / speed.rate)));
      frame();
      nextFrame();
    });
  }

  private void frame() {
    Scene now = Scene.of(fleet, reader);
    List<String> changes = Changes.between(last, now);
    if (!changes.isEmpty() || now.at().toNanos() - shownAtNanos >= ROW_EVERY.toNanos()) {
      show(now, changes);
    }
    last = now;
  }

  private void show(Scene scene, List<String> changes) {
    if (rows++ % ROWS_PER_HEADER == 0) {
      out.print(afterBlank ? "" : System.lineSeparator());
      out.println(row.header(scene));
    }
    afterBlank = false;
    out.println(row.line(scene));
    changes.forEach(change -> TextLayout.wrap("- " + change, width - INDENT.length())
        .forEach(line -> out.println(INDENT + line)));
    out.flush();
    shownAtNanos = scene.at().toNanos();
  }

  /** Wraps text to the width that remains after the indent. */
  List<String> wrapped(String text) {
    return TextLayout.wrap(text, width - INDENT.length(), "");
  }
}
