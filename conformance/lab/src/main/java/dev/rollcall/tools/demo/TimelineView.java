package dev.rollcall.tools.demo;

import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Store;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.demo.Theme.Style;
import dev.rollcall.tools.simulate.Fleet;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Shows a fleet while its time passes: a row when something has happened, or nothing for a while. Not thread-safe. */
public final class TimelineView {
  private static final Duration FRAME = Duration.ofMillis(500);
  private static final Duration ROW_EVERY = Duration.ofSeconds(5);
  private static final int HEAD_EVERY = 30;
  /** The width of the timeline where there is room. */
  static final int WIDTH = 80;
  private static final String INDENT = "      ";

  private static final Duration TO_NOTICE = Duration.ofMillis(700);
  private static final Duration A_CHARACTER = Duration.ofMillis(9);

  private final Fleet fleet;
  private final StatusReader reader;
  private final Row row;
  private final Theme theme;
  private final PrintStream out;
  private final Speed speed;
  private final int width;
  private Scene last;
  private long shownAtNanos;
  private int rows;
  private boolean afterBlank;

  /**
   * How fast the demonstration goes.
   *
   * @param rate seconds of virtual time that a second of real time shows; infinite to wait for nothing, nor for readers
   */
  public record Speed(CommandClock clock, double rate) {
    public static final Speed FAST = new Speed(CommandClock.REAL, Double.POSITIVE_INFINITY);

    private void pause(Duration time) {
      if (Double.isFinite(rate)) {
        clock.pause(time);
      }
    }
  }

  /**
   * A view of a fleet whose members are all there, though none needs to run yet.
   *
   * @param width of what it is shown on, in characters
   */
  public TimelineView(Fleet fleet, Store store, Theme theme, PrintStream out, Speed speed, int width) {
    this.fleet = fleet;
    this.reader = new StatusReader(store, Fleet.CLUSTER);
    this.row = new Row(theme, width);
    this.width = Math.min(width, WIDTH);
    this.theme = theme;
    this.out = out;
    this.speed = speed;
    this.last = Scene.of(fleet, reader);
  }

  /** Explains the signs, and shows the fleet from now on. */
  void open() {
    row.legend().forEach(line -> out.println(theme.paint(Style.QUIET, line)));
    nextFrame();
  }

  /** Tells what happens, and why, to people who need a moment to read it. */
  void say(String text) {
    frame();
    out.println();
    afterBlank = true;
    wrapped(text).forEach(line -> out.println(INDENT + theme.paint(Style.TALE, line)));
    out.println();
    out.flush();
    speed.pause(TO_NOTICE.plus(A_CHARACTER.multipliedBy(text.length())));
  }

  void pass(Duration time) {
    fleet.time().pass(time);
  }

  /** Lets time pass until something holds, and a bit longer, so that it shows; returns whether it came to hold. */
  boolean until(BooleanSupplier holds, Duration atMost) {
    boolean held = fleet.passUntil(holds, atMost).isPresent();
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
    if (rows++ % HEAD_EVERY == 0) {
      out.print(afterBlank ? "" : System.lineSeparator());
      out.println(row.head(scene));
    }
    afterBlank = false;
    out.println(row.line(scene));
    changes.forEach(change -> TextLayout.wrap("- " + change, width - INDENT.length())
        .forEach(line -> out.println(INDENT + line)));
    out.flush();
    shownAtNanos = scene.at().toNanos();
  }

  /** Returns the lines of a text that is shown indented. */
  List<String> wrapped(String text) {
    return TextLayout.wrap(text, width - INDENT.length(), "");
  }
}
