package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecInit;
import dev.rollcall.conformance.adopt.SpecParam;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A queue whose specification is written in PlusCal: its labels are the actions. */
class TicketQueueTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/TicketQueue.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/TicketQueue.cfg");

  /** The class under test: a queue that drops its oldest ticket when it is full. */
  static class TicketQueue {
    final Deque<Integer> items = new ArrayDeque<>();
    private final Map<String, Integer> tickets = new HashMap<>();
    private final Map<String, Integer> got = new HashMap<>();
    private int drawn;
    private int last;
    int size;

    void open(int capacity, int lastTicket) {
      size = capacity;
      last = lastTicket;
    }

    boolean draw(String producer) {
      return drawn < last && !tickets.containsKey(producer) && tickets.put(producer, ++drawn) == null;
    }

    boolean put(String producer) {
      Integer ticket = tickets.remove(producer);
      if (ticket != null) {
        makeRoom();
        items.add(ticket);
      }
      return ticket != null;
    }

    void makeRoom() {
      if (items.size() == size) {
        items.remove();
      }
    }

    boolean take(String consumer) {
      Integer ticket = items.poll();
      if (ticket != null) {
        got.put(consumer, ticket);
      }
      return ticket != null;
    }

    List<Integer> items() {
      return List.copyOf(items);
    }

    int drawn() {
      return drawn;
    }

    int ticket(String producer) {
      return tickets.getOrDefault(producer, 0);
    }

    int got(String consumer) {
      return got.getOrDefault(consumer, 0);
    }

    TicketQueue copy() {
      return copyTo(new TicketQueue());
    }

    TicketQueue copyTo(TicketQueue copy) {
      copy.items.addAll(items);
      copy.tickets.putAll(tickets);
      copy.got.putAll(got);
      copy.drawn = drawn;
      copy.open(size, last);
      return copy;
    }
  }

  /** Maps the queue to the labels and variables of its PlusCal algorithm. */
  @SpecState(copy = "copy")
  interface TicketQueueSpec {
    @SpecInit
    void open(@SpecParam("Size") int capacity, @SpecParam("Last") int lastTicket);

    @SpecAction(refusal = "there is no ticket left, or it has one")
    boolean draw(@SpecParam("self") @In("Producers") String producer);

    @SpecAction(refusal = "it has no ticket")
    boolean put(@SpecParam("self") @In("Producers") String producer);

    @SpecAction(refusal = "the queue is empty")
    boolean take(@SpecParam("self") @In("Consumers") String consumer);

    @SpecVariable
    List<Integer> items();

    @SpecVariable
    int drawn();

    @SpecVariable
    int ticket(@In("Producers") String producer);

    @SpecVariable
    int got(@In("Consumers") String consumer);

    @SpecVariable
    default String pc(@In("ProcSet") String process) {
      return process.startsWith("c") ? "Take" : ticket(process) == 0 ? "Draw" : "Put";
    }
  }

  @Test
  void a_queue_conforms_to_its_pluscal_specification() {
    Conformance.check(SPEC, CFG, TicketQueueSpec.class, TicketQueue::new);
  }

  @Test
  void a_queue_that_grows_beyond_its_size_is_caught() {
    class Endless extends TicketQueue {
      @Override
      void makeRoom() {}

      @Override
      TicketQueue copy() {
        return copyTo(new Endless());
      }
    }

    assertThatThrownBy(() -> Conformance.check(SPEC, CFG, TicketQueueSpec.class, Endless::new))
        .isInstanceOf(AssertionError.class).hasMessageContaining("the implementation reaches a different state than "
            + "the spec");
  }
}
