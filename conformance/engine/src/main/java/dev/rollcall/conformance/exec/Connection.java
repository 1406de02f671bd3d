package dev.rollcall.conformance.exec;

import dev.rollcall.conformance.exec.Answer.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A running child process and its three pipes. Background threads read the pipes, because such a read can neither time
 * out nor be interrupted. Any failure kills the child. Only {@link #kill} is thread-safe.
 */
final class Connection {
  /** A request up to this size fits into an empty pipe on every platform, so writing it cannot block. */
  private static final int FITS_PIPE = 4096;
  private static final int STDERR_CHARS = 4096;
  private static final int SHOWN_CHARS = 400;
  private static final int MAX_RECENT_BYTES = 1 << 18;
  private static final long POLL_NANOS = 100_000_000L;
  /** The timeout for the child's graceful exit, and for reading its last line of output afterwards. */
  private static final long GRACE_MILLIS = 2_000;
  /** How long to wait for the exit code and standard error of a terminating child; allows for an overloaded machine. */
  private static final long TERMINATION_MILLIS = 10_000;

  private enum Kind {
    LINE, TOO_LONG, END
  }

  private record Output(Kind kind, ByteArrayOutputStream bytes) {
    String shown() {
      return shorten(bytes.toString(StandardCharsets.UTF_8));
    }
  }

  private final String name;
  private final ChildProcess.Options options;
  private final Process process;
  private final BlockingQueue<Output> output = new ArrayBlockingQueue<>(64);
  private final ExecutorService threads = Executors.newCachedThreadPool(Connection::daemon);
  private final Thread errorReader = daemon(this::readErrors);
  private final StringBuilder errors = new StringBuilder();
  /** The child's descendant processes. They are collected while it runs, as they cannot be listed after it exits. */
  private final Set<ProcessHandle> descendants = ConcurrentHashMap.newKeySet();
  /** Caches parsed responses. Refusals and replays repeat the same lines, and parsing would dominate a step's time. */
  private final Map<String, Answer> recent = new HashMap<>();
  private int recentBytes;
  private volatile boolean hasAnswered;
  private volatile String failure = "";
  private volatile String request = "";

  private Connection(String name, ChildProcess.Options options, Process process) {
    this.name = name;
    this.options = options;
    this.process = process;
  }

  static Connection start(List<String> command, ChildProcess.Options options) {
    String name = "the child process `" + shorten(String.join(" ", command)) + "`";
    try {
      Connection child = new Connection(name, options, new ProcessBuilder(command).start());
      child.errorReader.start();
      child.threads.execute(child::readLines);
      return child;
    } catch (IOException e) {
      throw new ChildProcessException(name + " cannot be started: " + e.getMessage());
    }
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "child-process");
    thread.setDaemon(true);
    return thread;
  }

  Answer ask(String asked) {
    send(List.of(asked));
    Answer answer = answerTo(asked);
    if (!hasAnswered) {
      hasAnswered = true;
      findDescendants();
    }
    return answer;
  }

  /** Sends the requests in one write. The caller must read all their answers before it sends more. */
  void send(List<String> requests) {
    if (!isUsable()) {
      throw new ChildProcessException(failure);
    }
    Output unasked = output.peek();
    if (hasAnswered && unasked != null && unasked.kind != Kind.END) {
      throw fail("printed more than one line for a request. Print anything else to standard error\n  line: "
          + unasked.shown());
    }
    byte[] bytes = (String.join("\n", requests) + "\n").getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= FITS_PIPE) {
      write(bytes);
    } else {
      threads.execute(() -> write(bytes));
    }
  }

  private void write(byte[] bytes) {
    try {
      OutputStream in = process.getOutputStream();
      in.write(bytes);
      in.flush();
    } catch (IOException e) {
      // The child has closed its input. answerTo() will report the failure, with the exit code and standard error.
    }
  }

  /** Reads the next answer. The request is only for error messages. */
  Answer answerTo(String asked) {
    request = asked;
    try {
      Output line = await();
      return switch (line.kind) {
        case LINE -> parse(line);
        case TOO_LONG -> throw fail(String.format(Locale.ROOT, "printed a line of more than %,d bytes, the limit",
            options.maxLineBytes()) + "\n  line: " + line.shown());
        case END -> throw fail((process.waitFor(TERMINATION_MILLIS, TimeUnit.MILLISECONDS)
            ? "exited with code " + process.exitValue() : "closed its standard output") + " before it answered"
            + (line.bytes.size() == 0 ? "" : "\n  unfinished line: " + line.shown()));
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw fail("was ended, because the check was interrupted");
    }
  }

  private Output await() throws InterruptedException {
    long start = System.nanoTime();
    Output line = output.poll(POLL_NANOS, TimeUnit.NANOSECONDS);
    while (line == null) {
      findDescendants();
      if (!process.isAlive()) {
        // A descendant may keep the pipe open, so the end of the stream may never arrive.
        Output last = output.poll(GRACE_MILLIS, TimeUnit.MILLISECONDS);
        return last != null ? last : new Output(Kind.END, new ByteArrayOutputStream());
      } else if (System.nanoTime() - start > options.timeout().toNanos()) {
        throw fail("did not answer within "
            + BigDecimal.valueOf(options.timeout().toMillis(), 3).stripTrailingZeros().toPlainString()
            + " s, the timeout. It must end each answer with a line feed and flush its standard output");
      }
      line = output.poll(POLL_NANOS, TimeUnit.NANOSECONDS);
    }
    return line;
  }

  private Answer parse(Output line) {
    // ISO 8859-1 maps each byte to one character, so different lines have different keys.
    String key = line.bytes.toString(StandardCharsets.ISO_8859_1);
    try {
      Answer answer = recent.get(key);
      if (answer == null) {
        answer = Answer.parse(line.bytes.toByteArray());
        if (recentBytes > MAX_RECENT_BYTES) {
          recent.clear();
          recentBytes = 0;
        }
        recent.put(key, answer);
        recentBytes += key.length();
      }
      return answer;
    } catch (MalformedException e) {
      throw fail("printed an invalid answer: " + shorten(e.getMessage())
          + ". Standard output is for answers only; print anything else to standard error\n  line: " + line.shown());
    }
  }

  private void readLines() {
    try {
      output.put(readUntilEnd());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Queues each line of standard output, and returns the terminal event: end of stream, or an overlong line. */
  private Output readUntilEnd() throws InterruptedException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    byte[] buffer = new byte[1 << 16];
    try (InputStream out = process.getInputStream()) {
      for (int read = out.read(buffer); read >= 0; read = out.read(buffer)) {
        int from = 0;
        while (from < read) {
          int to = from;
          while (to < read && buffer[to] != '\n') {
            to++;
          }
          line.write(buffer, from, to - from);
          if (line.size() > options.maxLineBytes()) {
            return new Output(Kind.TOO_LONG, line);
          } else if (to < read) {
            output.put(new Output(Kind.LINE, line));
            line = new ByteArrayOutputStream();
          }
          from = to + 1;
        }
      }
    } catch (IOException e) {
      // Expected when the child is killed, which closes the pipe.
    }
    return new Output(Kind.END, line);
  }

  private void readErrors() {
    char[] buffer = new char[STDERR_CHARS];
    try (Reader err = new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8)) {
      for (int read = err.read(buffer); read >= 0; read = err.read(buffer)) {
        synchronized (errors) {
          errors.append(buffer, 0, read).delete(0, Math.max(0, errors.length() - STDERR_CHARS));
        }
      }
    } catch (IOException e) {
      // Expected when the child is killed, which closes the pipe.
    }
  }

  boolean isUsable() {
    return failure.isEmpty();
  }

  /** Kills the child, and returns an exception with the latest request and the tail of its standard error. */
  ChildProcessException fail(String problem) {
    kill();
    String last;
    synchronized (errors) {
      last = errors.toString().strip();
    }
    failure = name + " " + problem + "\n  request: " + shorten(request) + (last.isEmpty()
        ? "\n  Its standard error is empty."
        : "\n  The end of its standard error:\n" + printable(last).indent(4).stripTrailing());
    return new ChildProcessException(failure);
  }

  /** Asks the child to exit by closing its input, and then kills any remaining processes. */
  void close() {
    if (isUsable()) {
      findDescendants();
      threads.execute(this::closeInput);
      try {
        if (process.waitFor(GRACE_MILLIS, TimeUnit.MILLISECONDS)) {
          failure = name + " has exited";
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    kill();
  }

  private void closeInput() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // The child has already exited.
    }
  }

  private void findDescendants() {
    if (process.isAlive()) {
      process.descendants().forEach(descendants::add);
    }
  }

  /** Kills the child and its descendants immediately. */
  void kill() {
    if (isUsable()) {
      failure = name + " has been ended";
    }
    findDescendants();
    // Use the handle: Process.destroy also closes the pipes, which would lose the tail of standard error.
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    try {
      if (process.waitFor(TERMINATION_MILLIS, TimeUnit.MILLISECONDS)) {
        errorReader.join(TERMINATION_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
  }

  private static String shorten(String text) {
    return printable(text.length() <= SHOWN_CHARS ? text : text.substring(0, SHOWN_CHARS) + "...");
  }

  /** Replaces control characters, so that the child's output cannot send escape sequences to the terminal. */
  private static String printable(String text) {
    StringBuilder shown = new StringBuilder();
    text.chars().filter(c -> c != '\r')
        .forEach(c -> shown.append(Character.isISOControl(c) && c != '\n' && c != '\t' ? '?' : (char) c));
    return shown.toString();
  }
}
