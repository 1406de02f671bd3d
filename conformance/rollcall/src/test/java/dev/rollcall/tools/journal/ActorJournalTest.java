package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.journal.Forgeries.Forgery;
import dev.rollcall.tools.journal.JournalValidator.Result;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that journal validation accepts real actor and election events, and rejects forged ones. */
@Tag("slow")
class ActorJournalTest {
  /**
   * The alterations that validation accepts, because the altered journal is still a valid behaviour. (1) An actor's
   * last event is dropped. This leaves a valid prefix. (2) The deletion of an actor's record is dropped. The actor's
   * next epoch stays the same, unless another deleted actor had a higher epoch. (3) A placement names a different
   * actor. The original actor then has no host, so its later activation is still valid.
   */
  private static final Set<String> HARMLESS = Set.of("drop ForgetActors, though more happens to the actor",
      "drop MigrateActors", "OfPlacement PlaceActor, though more happens to the actor");

  /**
   * The alterations of election events that pass validation. Dropping an election's last event leaves a valid prefix.
   */
  private static final Set<String> HARMLESS_TO_ELECTIONS = Set.of("drop TakeDueActor");

  private static final Set<String> ALL =
      Stream.of(ActorVariables.OF_ACTORS, ActorVariables.OF_ELECTIONS).flatMap(Set::stream).collect(Collectors.toSet());

  @Test
  void journal_validation_rejects_a_forged_actor_event_unless_the_result_is_still_a_valid_behaviour() {
    List<List<JournalEvent>> journals = TraceJournals.traces("migration").stream()
        .map(trace -> TraceJournals.of(ActorActions.STANDARD, trace)).toList();
    assertThat(accepted(journals, ActorVariables.OF_ACTORS)).isEqualTo(HARMLESS);
  }

  @Test
  void journal_validation_rejects_a_forged_election_event_unless_the_result_is_still_a_valid_behaviour() {
    List<List<JournalEvent>> journals = new ArrayList<>();
    for (Trace trace : TraceJournals.traces("elections")) {
      List<JournalEvent> journal = TraceJournals.of(ActorActions.OF_ELECTIONS, trace);
      journals.add(journal);
      forgotten(journal).ifPresent(journals::add);
    }
    assertThat(accepted(journals, ActorVariables.OF_ELECTIONS)).isEqualTo(HARMLESS_TO_ELECTIONS);
  }

  /**
   * Truncates the journal after the leader resigns, and appends two events. The first deletes the election's record.
   * The second elects the former leader again.
   */
  private static Optional<List<JournalEvent>> forgotten(List<JournalEvent> journal) {
    return journal.stream().filter(event -> event.action().equals("DeactivateActor")).findFirst().map(vacated -> {
      List<JournalEvent> longer = new ArrayList<>(journal.subList(0, journal.indexOf(vacated) + 1));
      Change.OfPlacement vacant = (Change.OfPlacement) ActorVariables.ofActor(vacated.changes().get(0));
      long epoch = vacant.placement().epoch();
      longer.add(event("ForgetActors", vacated, new Change.OfForgotten(vacant.actor(), epoch)));
      longer.add(event("ActivateActor", vacated, new Change.OfPlacement(vacant.actor(), new PlacementRecord(epoch + 1,
          Optional.of(new ActorHost(vacated.node(), vacated.incarnation()))), false)));
      return longer;
    });
  }

  private static JournalEvent event(String action, JournalEvent by, Change ofElection) {
    return new JournalEvent(by.millis(), action, by.node(), by.incarnation(), by.incarnation(), Optional.empty(),
        List.of(new Change.OfElection(ofElection)));
  }

  /** Returns the journal alterations that change the store's final contents but still pass validation. */
  private static Set<String> accepted(List<List<JournalEvent>> journals, Set<String> actions) {
    assertThat(journals.stream().flatMap(List::stream).map(JournalEvent::action)).containsAll(actions);
    List<NodeId> nodes = IntStream.rangeClosed(1, 5).mapToObj(i -> NodeId.of("n" + i)).toList();
    Set<String> accepted = new TreeSet<>();
    JournalValidator.load(Path.of("../../tla"), nodes, 1, JournalSnapshot.EMPTY, validator -> {
      Set<String> forged = new HashSet<>();
      journals.forEach(journal -> validateForgeries(journal, validator, forged, accepted));
      return accepted;
    });
    return accepted;
  }

  /** Alters each action's first event in several ways, and collects the alterations that pass validation. */
  private static void validateForgeries(
      List<JournalEvent> journal, JournalValidator validator, Set<String> actions, Set<String> accepted) {
    Result real = validator.validate(journal.iterator());
    assertThat(real.rejection()).isEmpty();
    Map<Object, Object> end = Forgeries.end(journal);
    for (int i = 0; i < journal.size(); i++) {
      if (ActorVariables.isActorAction(journal.get(i).action()) && actions.add(journal.get(i).action())) {
        boolean isLast = isLast(journal, i);
        for (Forgery forged : new Forgeries(journal, ALL).at(i)) {
          Result found = validator.validate(forged.journal().iterator());
          if (found.isAccepted() && !Forgeries.end(forged.journal()).equals(end)) {
            accepted.add(forged.what() + (isLast ? "" : ", though more happens to the actor"));
          }
        }
      }
    }
  }

  /** Returns whether this is the journal's last event for each of its actors. */
  private static boolean isLast(List<JournalEvent> journal, int place) {
    Set<ActorId> actors = actors(journal.get(place));
    return journal.subList(place + 1, journal.size()).stream()
        .allMatch(later -> Collections.disjoint(actors(later), actors));
  }

  private static Set<ActorId> actors(JournalEvent event) {
    return event.changes().stream().flatMap(change -> ActorVariables.actor(change).stream())
        .collect(Collectors.toSet());
  }
}
