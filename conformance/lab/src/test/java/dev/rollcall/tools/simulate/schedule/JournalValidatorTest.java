package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.journal.Forgeries;
import dev.rollcall.tools.journal.Forgeries.Forgery;
import dev.rollcall.tools.journal.JournalValidator;
import dev.rollcall.tools.journal.JournalValidator.Result;
import dev.rollcall.tools.operate.JournalSnapshot;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the validator on journals from simulations with random faults, and on copies with one altered event. */
@Tag("slow")
class JournalValidatorTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final int VOTES = 2;
  private static final ScheduleGenerator SCHEDULES =
      new ScheduleGenerator(5, Duration.ofMinutes(5), ScheduleGenerator.RATES);
  private static final List<JournalEvent> FIRST = journals(SCHEDULES, 10).findFirst().orElseThrow();

  private static List<JournalEvent> journal(Schedule schedule) {
    Simulation simulation = new Simulation(schedule, MemberActions.STANDARD, false);
    simulation.keepJournal();
    simulation.run();
    return simulation.journal().stream().map(JournalEntry::event).toList();
  }

  private static Stream<List<JournalEvent>> journals(ScheduleGenerator schedules, long seeds) {
    return LongStream.range(0, seeds).mapToObj(schedules::generate).filter(schedule -> schedule.votes() == VOTES)
        .map(JournalValidatorTest::journal);
  }

  private static <T> T validating(
      List<List<JournalEvent>> journals, JournalSnapshot start, Function<JournalValidator, T> body) {
    Set<NodeId> nodes = new TreeSet<>();
    journals.forEach(journal -> journal.forEach(event -> nodes.add(event.node())));
    return JournalValidator.load(SPEC, nodes, VOTES, start, body);
  }

  @Test
  void each_simulated_run_is_a_behaviour_of_the_spec() {
    areBehaviours(journals(SCHEDULES, 30).toList());
  }

  @Test
  void each_simulated_run_with_elections_is_a_behaviour_of_the_spec() {
    Map<ScheduledAction, Double> rates = new HashMap<>(ScheduleGenerator.RATES);
    rates.put(ScheduledAction.CAMPAIGN, 20.0);
    List<List<JournalEvent>> journals = journals(new ScheduleGenerator(5, Duration.ofMinutes(5), rates), 20).toList();
    assertThat(journals.stream().flatMap(List::stream).map(JournalEvent::action)).contains("TakeDueActor");
    areBehaviours(journals);
  }

  private static void areBehaviours(List<List<JournalEvent>> journals) {
    validating(journals, JournalSnapshot.EMPTY, validator -> {
      for (List<JournalEvent> journal : journals) {
        Result found = validator.validate(journal.iterator());
        assertThat(found.rejection()).isEmpty();
        assertThat(found.accepted()).isEqualTo(journal.size()).isPositive();
      }
      return journals;
    });
  }

  @Test
  void validation_can_start_in_the_middle_of_a_journal_given_a_snapshot() {
    List<JournalEvent> journal = FIRST;
    for (int first : List.of(1, journal.size() / 3, journal.size() / 2)) {
      List<Change> before = journal.subList(0, first).stream().flatMap(event -> event.changes().stream()).toList();
      Result found = validating(List.of(journal), new JournalSnapshot(Versionstamp.NONE, 0, before),
          validator -> validator.validate(journal.subList(first, journal.size()).iterator()));
      assertThat(found.rejection()).isEmpty();
      assertThat(found.accepted()).isEqualTo(journal.size() - first);
    }
  }

  @Test
  void the_validator_discovers_nodes_from_the_journal() {
    List<JournalEvent> journal = FIRST;
    Result found = JournalValidator.validate(SPEC, Set.of(), VOTES, JournalSnapshot.EMPTY, journal.iterator());
    assertThat(found.rejection()).isEmpty();
    assertThat(found.accepted()).isEqualTo(journal.size());
  }

  @Test
  void a_new_node_that_reuses_an_incarnation_number_is_rejected() {
    List<JournalEvent> journal = FIRST;
    JournalEvent join = journal.stream().filter(event -> event.action().equals("NodeJoin")).skip(1).findFirst().get();
    NodeId other = NodeId.of("other");
    List<JournalEvent> forged = new ArrayList<>(journal);
    forged.add(new JournalEvent(0, "NodeJoin", other, 0, join.incarnation(), Optional.empty(), List.of(
        new Change.OfRecord(other,
            Optional.of(new NodeRecord(NodeState.JOINING, join.incarnation(), "address", Optional.empty(), Tags.NONE))),
        new Change.OfHeartbeat(other, Optional.of(new Heartbeat(join.incarnation(), 1))))));
    Result found = JournalValidator.validate(SPEC, Set.of(), VOTES, JournalSnapshot.EMPTY, forged.iterator());
    assertThat(found.accepted()).isEqualTo(journal.size());
    assertThat(found.rejection()).get().asString().contains("the latest that joined is ");
  }

  /**
   * Returns tampered copies of the journal. Each copy alters one event, the first of its kind. The validator is slow to
   * reject a journal, so only every third copy is kept.
   */
  private static List<Forgery> forgeries(List<JournalEvent> journal) {
    Set<String> actions = new TreeSet<>(Set.of("SendHeartbeat", "ElectPrimary", "NodeForget"));
    List<Forgery> forgeries = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < journal.size(); i++) {
      if (seen.add(journal.get(i).action())) {
        forgeries.addAll(new Forgeries(journal, actions).at(i));
      }
    }
    return IntStream.range(0, forgeries.size()).filter(i -> i % 3 == 0).mapToObj(forgeries::get).toList();
  }

  @Test
  void the_validator_rejects_harmful_changes_to_a_journal_at_or_after_the_changed_event() {
    List<JournalEvent> journal = FIRST.stream().filter(JournalValidatorTest::isOfMembership).toList();
    List<String> late = new ArrayList<>();
    List<Forgery> forgeries = forgeries(journal);
    validating(List.of(journal), JournalSnapshot.EMPTY, validator -> {
      Map<Object, Object> end = Forgeries.end(journal);
      for (Forgery forged : forgeries) {
        Result found = validator.validate(forged.journal().iterator());
        if (found.isAccepted()) {
          assertThat(forged).matches(harmless -> isHarmless(harmless, end));
        } else if (found.accepted() != forged.at()) {
          late.add(forged.what());
        }
      }
      return late;
    });
    // A primary that is cut off from the store steps down without writing to it.
    assertThat(late).as("only omissions may be detected late")
        .allMatch(what -> what.startsWith("drop ") || what.equals("no OfPrimary PrimaryStepDown"));
    assertThat(late.size()).as("exact in 95 of 100 cases").isLessThanOrEqualTo(forgeries.size() / 20);
  }

  /**
   * Returns whether a valid run could also produce the altered journal. Four alterations can be harmless: swapping the
   * events of two nodes; dropping or repeating a failure vote; changing which process recovers a failed node's record;
   * and dropping the last primary election.
   */
  private static boolean isHarmless(Forgery forged, Map<Object, Object> end) {
    boolean isSame = Forgeries.end(forged.journal()).equals(end);
    return forged.what().startsWith("swap ") && isSame || forged.what().endsWith(" DetectFailure")
        || forged.what().equals("incarnationBefore NodeRecover") && isSame
        || forged.what().equals("drop ElectPrimary") && forged.journal().stream().skip(forged.at())
            .flatMap(event -> event.changes().stream()).noneMatch(Change.OfPrimary.class::isInstance);
  }

  private static boolean isOfMembership(JournalEvent event) {
    return event.changes().stream()
        .noneMatch(change -> change instanceof Change.OfPlacement || change instanceof Change.OfForgotten);
  }
}
