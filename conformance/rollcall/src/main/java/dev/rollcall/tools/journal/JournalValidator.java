package dev.rollcall.tools.journal;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.conformance.validate.Validation;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.tools.operate.JournalSnapshot;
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

/** Decides whether journals are behaviours of {@code ActorMigration} and {@code Elections}. For one thread. */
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
   * Loads the spec for clusters of these nodes, or some of them.
   *
   * @param specDir where {@code TraceElections.tla} is
   * @param votes the votes with which the nodes ran
   * @param start what the store holds before the first event of each journal
   * @param body is given the validator, as long as it runs
   * @return what the body returns
   * @throws IllegalArgumentException if a node is named as the specification names no node
   */
  public static <T> T load(
      Path specDir, Collection<NodeId> nodes, int votes, JournalSnapshot start, Function<JournalValidator, T> body) {
    Set<NodeId> all = new TreeSet<>(nodes);
    return load(specDir, all, votes, () -> new JournalSteps(all, start), body);
  }

  private static <T> T load(Path specDir, Set<NodeId> nodes, int votes, Supplier<JournalSteps> begin,
      Function<JournalValidator, T> body) {
    if (nodes.contains(NodeId.of(StoreVariables.NONE.toString()))) {
      throw new IllegalArgumentException("a journal with a node named " + StoreVariables.NONE
          + " cannot be validated: the specification has this name for no node");
    }
    return JournalSpec.load(specDir, nodes, votes, begin.get().variables(),
        validator -> body.apply(new JournalValidator(validator, nodes, begin)));
  }

  /**
   * Validates a journal whose nodes need not be known before. The spec is loaded again for each new one.
   *
   * @param nodes those that are known
   * @param events in the order of the journal, from the start on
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
      journal.returned = Optional.of(journal.next());
      known.addAll(nodes(journal.returned.get()));
    }
    JournalSteps steps = new JournalSteps(known, start);
    Result found = load(specDir, known, votes, () -> steps, validator -> validator.validate(journal));
    while (journal.returned.isPresent()) {
      known.addAll(nodes(journal.returned.get()));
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

  /**
   * Validates a journal from the start on, up to the first event with an unknown node.
   *
   * @param journal the events in order
   */
  public Result validate(Iterator<JournalEvent> journal) {
    return validate(new Pushback(journal));
  }

  private Result validate(Pushback journal) {
    Steps steps = new Steps(journal);
    Validation found = validator.validate(steps);
    return new Result(steps.read - (found.rejection().isPresent() ? 1 : 0), found.unlogged(),
        found.rejection().map(rejection -> rejection.text() + steps.actor()).or(() -> steps.contradiction));
  }

  /**
   * The result for a journal. Immutable.
   *
   * @param accepted how many events, from the first on, are those of a behaviour
   * @param unlogged how many steps without an event were filled in, by the name of the action
   * @param rejection why the next event is not, for people; empty if there is none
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

  /** An iterator that takes back what it gave last. */
  private static final class Pushback implements Iterator<JournalEvent> {
    private final Iterator<JournalEvent> events;
    private Optional<JournalEvent> returned = Optional.empty();

    Pushback(Iterator<JournalEvent> events) {
      this.events = events;
    }

    @Override
    public boolean hasNext() {
      return returned.isPresent() || events.hasNext();
    }

    @Override
    public JournalEvent next() {
      JournalEvent next = returned.isPresent() ? returned.get() : events.next();
      returned = Optional.empty();
      return next;
    }
  }

  /** Ends at the first contradiction, and before the first event with an unknown node. */
  private final class Steps implements Iterator<TraceState> {
    private final Pushback journal;
    private final JournalSteps steps = begin.get();
    private final Queue<TraceState> next = new ArrayDeque<>();
    private Optional<JournalEvent> latest = Optional.empty();
    private Optional<String> contradiction = Optional.empty();
    private boolean ended;
    private long read;

    Steps(Pushback journal) {
      this.journal = journal;
    }

    /** Returns which actor or election the latest step is about, for people; empty if it is about none. */
    String actor() {
      return latest.flatMap(event -> JournalSteps.actor(event, next.size()).map(actor -> "\nHere, `actor` is "
          + (event.changes().get(0) instanceof Change.OfElection ? "the election " : "") + actor + ".\n")).orElse("");
    }

    @Override
    public boolean hasNext() {
      while (next.isEmpty() && !ended && journal.hasNext()) {
        JournalEvent event = journal.next();
        if (!nodes.containsAll(nodes(event))) {
          journal.returned = Optional.of(event);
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
