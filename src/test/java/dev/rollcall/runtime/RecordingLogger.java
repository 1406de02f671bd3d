package dev.rollcall.runtime;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Records the formatted messages of level INFO and above, without their exceptions. Thread-safe. */
public final class RecordingLogger extends LegacyAbstractLogger {
  private final transient Queue<Line> lines = new ConcurrentLinkedQueue<>();
  private final transient Runnable onLine;

  private record Line(Level level, String message) {}

  public RecordingLogger() {
    this(() -> {});
  }

  /** @param onLine runs inside each call that logs */
  RecordingLogger(Runnable onLine) {
    this.onLine = onLine;
  }

  /** Returns all messages so far, each preceded by its level, as in {@code WARN lease lost}. */
  public List<String> lines() {
    return lines.stream().map(line -> line.level + " " + line.message).toList();
  }

  /** Returns the warnings of the given log event so far. */
  public List<String> warnings(String event) {
    return lines.stream().filter(line -> line.level == Level.WARN && line.message.startsWith(event))
        .map(Line::message).toList();
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable thrown) {
    onLine.run();
    lines.add(new Line(level, MessageFormatter.basicArrayFormat(pattern, arguments)));
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return RecordingLogger.class.getName();
  }

  @Override
  public boolean isTraceEnabled() {
    return false;
  }

  @Override
  public boolean isDebugEnabled() {
    return false;
  }

  @Override
  public boolean isInfoEnabled() {
    return true;
  }

  @Override
  public boolean isWarnEnabled() {
    return true;
  }

  @Override
  public boolean isErrorEnabled() {
    return true;
  }
}
