package dev.rollcall.tools.cli;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An output stream in which GitHub Actions finds no workflow command, whatever is printed. Thread-safe.
 *
 * <p>The runner reads standard output and standard error, and ends a line at a line feed or a carriage return. A line
 * is a command if it begins with {@code ::} after any white space, or if it contains {@code ##[} anywhere. The command
 * {@code stop-commands} cannot replace this class: the runner does not keep the order between the two streams, so a
 * line on one could overtake the token on the other.
 */
public final class GitHubLog extends PrintStream {
  /** The JSON escape of the bracket, so that output in JSON keeps its meaning. */
  private static final byte[] BRACKET = "\\u005b".getBytes(StandardCharsets.US_ASCII);

  private final PrintStream unfiltered;
  /** Whether the line has only white space so far. Any byte outside ASCII may belong to a Unicode space. */
  private boolean isBlank = true;
  private boolean isAfterFirstColon;
  private int hashes;

  private GitHubLog(PrintStream unfiltered, String encodingProperty) {
    super(unfiltered, true, Charset.forName(System.getProperty(encodingProperty, Charset.defaultCharset().name())));
    this.unfiltered = unfiltered;
  }

  /** Filters standard output and standard error from now on, if these variables are those of GitHub Actions. */
  static void install(Map<String, String> variables) {
    if ("true".equals(variables.get("GITHUB_ACTIONS"))) {
      System.setOut(new GitHubLog(System.out, "stdout.encoding"));
      System.setErr(new GitHubLog(System.err, "stderr.encoding"));
    }
  }

  /** Returns standard output without the filter, for workflow commands whose data the caller has escaped. */
  public static PrintStream commands() {
    return System.out instanceof GitHubLog log ? log.unfiltered : System.out;
  }

  @Override
  public void write(int next) {
    write(new byte[] {(byte) next}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    int pending = offset;
    for (int i = offset; i < offset + length; i++) {
      byte next = bytes[i];
      if (next == ':' && isAfterFirstColon) {
        unfiltered.write(bytes, pending, i - pending);
        unfiltered.write(' ');
        pending = i;
      } else if (next == '[' && hashes >= 2) {
        unfiltered.write(bytes, pending, i - pending);
        unfiltered.writeBytes(BRACKET);
        pending = i + 1;
      }
      isAfterFirstColon = next == ':' && isBlank;
      isBlank = next == '\n' || next == '\r' || (isBlank && next <= ' ');
      hashes = next == '#' ? hashes + 1 : 0;
    }
    unfiltered.write(bytes, pending, offset + length - pending);
  }
}
