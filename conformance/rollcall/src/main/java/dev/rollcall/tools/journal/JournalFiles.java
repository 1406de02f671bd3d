package dev.rollcall.tools.journal;

import dev.rollcall.ActorHost;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.operate.JournalLines;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Merges exported files into one journal. The files may overlap and be given in any order; each event is returned once,
 * in versionstamp order. Not thread-safe.
 */
public final class JournalFiles implements Iterator<JournalEvent>, AutoCloseable {
  private final List<JournalFile> files = new ArrayList<>();
  /** The files with unread events, ordered by the versionstamp of their next event. */
  private final PriorityQueue<JournalFile> pending = new PriorityQueue<>(Comparator.comparing(file -> file.at));
  private final JournalSnapshot start;
  private Versionstamp after;
  private String latest = "";

  /** Thrown for an invalid journal line. The message names the file and the line. */
  public static final class BadLineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BadLineException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * Opens the files, whose lines may have at most {@code maxLine} characters.
   *
   * @throws IOException if a file cannot be read
   * @throws BadLineException if a line is not a valid journal line
   */
  public JournalFiles(List<Path> paths, long maxLine) throws IOException {
    try {
      for (Path path : paths) {
        files.add(new JournalFile(path, maxLine));
      }
      files.forEach(this::advance);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    JournalSnapshot first = files.stream().map(file -> file.start)
        .filter(snapshot -> !snapshot.equals(JournalSnapshot.EMPTY))
        .min(Comparator.comparing(JournalSnapshot::after)).orElse(JournalSnapshot.EMPTY);
    this.start = beginsWithCluster() ? JournalSnapshot.EMPTY : first;
    while (!pending.isEmpty() && pending.element().at.compareTo(start.after()) <= 0) {
      advance(pending.remove());
    }
    this.after = start.after();
  }

  /** Returns whether the files start with the cluster's very first join. */
  private boolean beginsWithCluster() {
    return !pending.isEmpty() && pending.element().event.action().equals("NodeJoin")
        && pending.element().event.incarnation() == ActorHost.RELEASED + 1;
  }

  /** The nodes that act in a journal, its number of events, and the values of the votes setting that it records. */
  public record Contents(Set<NodeId> nodes, int events, RecordedVotes recorded) {
    /** Returns the recorded votes setting; the lowest, if the cluster was restarted with another. */
    public Optional<Integer> votes() {
      return recorded.lowest();
    }
  }

  /** Scans the files to collect the acting nodes and their votes setting, and to count the events. */
  public static Contents contents(List<Path> paths, long maxLine) throws IOException {
    Set<NodeId> nodes = new TreeSet<>();
    RecordedVotes votes = new RecordedVotes();
    int events = 0;
    try (JournalFiles journal = new JournalFiles(paths, maxLine)) {
      votes.add(journal.start().changes());
      for (; journal.hasNext(); events++) {
        JournalEvent event = journal.next();
        nodes.add(event.node());
        votes.add(event.changes());
      }
    }
    return new Contents(nodes, events, votes);
  }

  /**
   * Returns the store's contents before the first event. Events before the earliest snapshot are skipped, unless the
   * files go back to the creation of the cluster.
   */
  public JournalSnapshot start() {
    return start;
  }

  /** Returns the file name, line number and text of the event that was returned last. */
  public String latest() {
    return latest;
  }

  @Override
  public boolean hasNext() {
    return !pending.isEmpty();
  }

  /** @throws BadLineException if the files belong to different journals, or there is a gap between them */
  @Override
  public JournalEvent next() {
    if (pending.isEmpty()) {
      throw new NoSuchElementException();
    }
    JournalFile next = pending.remove();
    if (next.start.after().compareTo(after) > 0) {
      throw new BadLineException("events are missing before " + next.location + "\nThis file begins after "
          + JournalLines.text(next.start.after()) + ", and the others end at " + JournalLines.text(after)
          + ". Export the missing events: scripts/rollcall journal --after " + JournalLines.text(after), null);
    }
    List<JournalFile> read = new ArrayList<>(List.of(next));
    while (!pending.isEmpty() && pending.element().at.equals(next.at)) {
      JournalFile same = pending.remove();
      if (!same.event.equals(next.event)) {
        throw new BadLineException("two events share a versionstamp, so the files are from different clusters:\n"
            + next.location + "\n" + same.location, null);
      }
      read.add(same);
    }
    for (JournalFile other : pending) {
      if (other.previous.compareTo(next.at) < 0) {
        throw new BadLineException("an event is missing before " + other.location + "\nAnother file has it: "
            + next.location + "\nGive files of one cluster, as scripts/rollcall journal printed them", null);
      }
    }
    JournalEvent event = next.event;
    after = next.at;
    latest = next.location;
    read.forEach(this::advance);
    return event;
  }

  private void advance(JournalFile file) {
    if (file.advance()) {
      pending.add(file);
    }
  }

  @Override
  public void close() throws IOException {
    for (JournalFile file : files) {
      file.lines.close();
    }
  }

  /** One journal file and its next unread event. The file's first line may be a snapshot of the store. */
  private static final class JournalFile {
    private final Path path;
    private final BufferedReader lines;
    private final JournalSnapshot start;
    private String line;
    private long number;
    private JournalEvent event;
    private Versionstamp at;
    /** The versionstamp of this file's previous event. Initially, the file's starting versionstamp. */
    private Versionstamp previous;
    private String location;

    JournalFile(Path path, long maxLine) throws IOException {
      this.path = path;
      this.lines = TextFile.open(path, maxLine);
      readLine();
      Optional<JournalSnapshot> snapshot = line == null ? Optional.empty() : parsed(JournalLines::snapshot);
      this.start = snapshot.orElse(JournalSnapshot.EMPTY);
      this.at = start.after();
      if (snapshot.isPresent()) {
        readLine();
      }
    }

    /** Reads the next non-blank line into {@link #line}, which becomes null at the end of the file. */
    private void readLine() {
      try {
        do {
          line = lines.readLine();
          number++;
        } while (line != null && line.isBlank());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Advances to the next event. Returns false at the end of the file. */
    private boolean advance() {
      if (line == null) {
        return false;
      }
      JournalEntry entry = parsed(JournalLines::entry);
      if (entry.versionstamp().compareTo(at) <= 0) {
        throw new BadLineException(path + ", line " + number + " is out of order: its versionstamp "
            + "must be greater than the previous one", null);
      }
      event = entry.event();
      previous = at.equals(Versionstamp.NONE) ? entry.versionstamp() : at;
      at = entry.versionstamp();
      location = path + ", line " + number + ": " + line;
      readLine();
      return true;
    }

    private <T> T parsed(Function<String, T> parser) {
      try {
        return parser.apply(line);
      } catch (IllegalArgumentException | DateTimeException e) {
        throw new BadLineException(path + ", line " + number + " is not a journal event: " + e.getMessage()
            + ". Give the output of scripts/rollcall journal", e);
      }
    }
  }
}
