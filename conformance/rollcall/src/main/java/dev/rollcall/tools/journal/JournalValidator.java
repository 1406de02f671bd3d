package dev.rollcall.tools.journal;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.conformance.validate.Validation;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides whether journals are behaviours of {@code ActorMigration} and {@code Elections}. Not thread-safe.
 *
 * <p>It inserts the steps that leave no event, and ignores times, addresses and tags.
 */
public final class JournalValidator {
  private final TraceValidator validator;
  private final Set<NodeId> nodes;
  private final Supplier<JournalSteps> begin;

  private JournalValidator(TraceValidator validator, Set<NodeId> nodes, Supplier<JournalSteps> begin) {
    this.validator = validator;
    this.nodes = nodes;
    this.begin = begin;
  }

  /**
   * Loads the specification, passes a validator to {@code body}, and returns the result. Journals may mention only the
   * given nodes.
   *
   * @param specDir the directory of {@code TraceElections.tla}
   * @param votes the cluster's configured number of failure votes
   * @param start the store's contents before the first event of each journal
   * @param body receives the validator, which is valid only during the call
   * @throws IllegalArgumentException if a node has the reserved name {@code None}
   */
  public static <T> T load(
      Path specDir, Collection<NodeId> nodes, int votes, JournalSnapshot start, Function<JournalValidator, T> body) {
    Set<NodeId> all = new TreeSet<>(nodes);
    return load(specDir, all, votes, () -> new JournalSteps(all, start), body);
  }

  /** Returns a run that loads the specification of journals for one node. Its files are written to {@code work}. */
  public static TlcRun specification(Path specDir, Path work) throws IOException {
    // Start from the specification's own initial state, which has a new variable before Projection does.
    return JournalSpec.write(specDir, work, Set.of(NodeId.of("n1")), 1, Map.of());
  }

  private static <T> T load(Path specDir, Set<NodeId> nodes, int votes, Supplier<JournalSteps> begin,
      Function<JournalValidator, T> body) {
    if (nodes.contains(NodeId.of(StoreVariables.NONE.toString()))) {
      throw new IllegalArgumentException("a journal with a node named " + StoreVariables.NONE
          + " cannot be validated: the specification reserves this name");
    }
    return JournalSpec.load(specDir, nodes, votes, begin.get().variables(),
        validator -> body.apply(new JournalValidator(validator, nodes, begin)));
  }

  /**
   * Validates a journal, reloading the specification whenever an event mentions a new node.
   *
   * @param nodes the nodes that are known in advance; may be empty
   * @param events the events after {@code start}, in journal order
   */
  public static Result validate(
      Path specDir, Collection<NodeId> nodes, int votes, JournalSnapshot start, Iterator<JournalEvent> events) {
    Set<NodeId> known = new TreeSet<>(nodes);
    start.changes().forEach(change -> known.addAll(StoreVariables.nodes(change)));
    Pushback journal = new Pushback(events);
    if (known.isEmpty()) {
      if (!journal.hasNext()) {
        return new Result(0, Map.of(), Optional.empty());
      }
      journal.pushedBack = Optional.of(journal.next());
      known.addAll(nodes(journal.pushedBack.get()));
    }
    JournalSteps steps = new JournalSteps(known, start);
    Result found = load(specDir, known, votes, () -> steps, validator -> validator.validate(journal));
    while (journal.pushedBack.isPresent()) {
      known.addAll(nodes(journal.pushedBack.get()));
      steps.add(known);
      found = found.then(load(specDir, known, votes, () -> steps, validator -> validator.validate(journal)));
    }
    return found;
  }

  static Set<NodeId> nodes(JournalEvent event) {
    Set<NodeId> nodes = new TreeSet<>(List.of(event.node()));
    event.target().ifPresent(nodes::add);
    event.changes().forEach(change -> nodes.addAll(StoreVariables.nodes(change)));
    return nodes;
  }

  /** Validates a journal from its beginning, and stops before the first event that mentions an unknown node. */
  public Result validate(Iterator<JournalEvent> journal) {
    return validate(new Pushback(journal));
  }

  private Result validate(Pushback journal) {
    EventStepIterator steps = new EventStepIterator(journal);
    Validation found = validator.validate(steps);
    return new Result(steps.read - (found.rejection().isPresent() ? 1 : 0), found.unlogged(),
        found.rejection().map(rejection -> rejection.text() + steps.actor()).or(() -> steps.contradiction));
  }

  /**
   * The result of validating a journal. Immutable.
   *
   * @param accepted how many events were accepted, counted from the start
   * @param unlogged how many steps had to be inferred because they produce no event, by action
   * @param rejection explains why the next event was rejected; empty if all were accepted
   */
  public record Result(long accepted, Map<String, Long> unlogged, Optional<String> rejection) {
    public boolean isAccepted() {
      return rejection.isEmpty();
    }

    private Result then(Result next) {
      Map<String, Long> all = new TreeMap<>(unlogged);
      next.unlogged.forEach((action, count) -> all.merge(action, count, Long::sum));
      return new Result(accepted + next.accepted, all, next.rejection);
    }
  }

  /** An iterator that lets the caller push back the last event. */
  private static final class Pushback implements Iterator<JournalEvent> {
    private final Iterator<JournalEvent> events;
    private Optional<JournalEvent> pushedBack = Optional.empty();

    Pushback(Iterator<JournalEvent> events) {
      this.events = events;
    }

    @Override
    public boolean hasNext() {
      return pushedBack.isPresent() || events.hasNext();
    }

    @Override
    public JournalEvent next() {
      JournalEvent next = pushedBack.isPresent() ? pushedBack.get() : events.next();
      pushedBack = Optional.empty();
      return next;
    }
  }

  /**
   * Translates a journal's events into specification steps. Stops if an event contradicts earlier events or mentions an
   * unknown node.
   */
  private final class EventStepIterator implements Iterator<TraceState> {
    private final Pushback journal;
    private final JournalSteps steps = begin.get();
    private final Queue<TraceState> next = new ArrayDeque<>();
    private Optional<JournalEvent> latest = Optional.empty();
    private Optional<String> contradiction = Optional.empty();
    private boolean ended;
    private long read;

    EventStepIterator(Pushback journal) {
      this.journal = journal;
    }

    /** Returns a note that names the actor or election of the latest step, or an empty string if it has none. */
    String actor() {
      return latest.flatMap(event -> JournalSteps.actor(event, next.size()).map(actor -> "\nHere, `actor` is "
          + (event.changes().get(0) instanceof Change.OfElection ? "the election " : "") + actor + ".\n")).orElse("");
    }

    @Override
    public boolean hasNext() {
      while (next.isEmpty() && !ended && journal.hasNext()) {
        JournalEvent event = journal.next();
        if (!nodes.containsAll(nodes(event))) {
          journal.pushedBack = Optional.of(event);
          ended = true;
          return false;
        }
        try {
          next.addAll(steps.next(event));
          latest = Optional.of(event);
          read++;
        } catch (EventNumbers.ContradictionException e) {
          ended = true;
          contradiction = Optional.of("REJECTED  " + event.action() + " of " + event.node()
              + " contradicts the events before it: " + e.getMessage() + "\n");
        }
      }
      return !next.isEmpty();
    }

    @Override
    public TraceState next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return next.remove();
    }
  }
}
