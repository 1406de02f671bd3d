package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.tools.journal.Conjuncts.Conjunct;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that journal validation needs every conjunct of the specification: removing any conjunct lets an invalid
 * journal pass. A new conjunct must forbid a step in some state of {@link #RUN}, or be listed in {@link #UNSEEN}.
 */
@Tag("slow")
class SpecConjunctsTest {
  private static final Path SPEC = Path.of("../../tla");

  /** The conjuncts that have no visible effect on any journal. Maps a regular expression to the explanation. */
  private static final Map<String, String> UNSEEN = Map.ofEntries(
      Map.entry(".*: UNCHANGED (?!store$).*", "it cannot be dropped: its variables would have no next value"),
      Map.entry(".*: Connected\\(.\\)", "no event records when a process lost the store"),
      Map.entry(".*: HasQuorum\\(.\\)", "no event records who reached whom"),
      Map.entry(".*: LeaseHolds\\(.\\)",
          "a process may be paused between looking at its lease and acting"),
      Map.entry("(CutStore|HealStore|Isolate|HealNetwork|LeaseEnds): .*",
          "such a step is possible at any time, or changes nothing"),
      Map.entry("(NodeCrash|CreatePartition|HealPartition): .*", "the validator does not enable the action"),
      Map.entry("SyncViews: .*|.*: (membershipView|viewNum)\\[.*", "no event records which view a process knows"),
      Map.entry(".*: heartbeatReceived' = .*", "a lease may end at once"),
      Map.entry("PrimaryStepDown: (~heartbeatReceived\\[p]|primary' = None)",
          "a process that lost the store may step down without writing, and its lease may have ended"),
      Map.entry(".*: \"\\w+\" \\\\in Faults", "any member may receive any request"),
      Map.entry("SendHeartbeat: primary' = .*", "no event records whether a primary stepped down by itself"),
      Map.entry(".*: (membershipView|viewNum|believesPrimary|primaryTerm)' = .*",
          "no event records what a process believes"),
      Map.entry("FindSilent: (LeaseOver\\(t\\)|t \\\\notin silent\\[d]|silent' = .*)",
          "the lease may end just before, and the rest only excludes a stuttering step"),
      Map.entry("NodeJoin: SettingsAgree\\(p\\)", "all processes of a journal count as configured alike"),
      Map.entry("HandOverActors: hosted' = .*", "no event records what a process runs in an epoch that is over"),
      Map.entry("ForgetActors: floor' .*in epochs", "the next conjunct still asks for a floor as high"),
      Map.entry("Renew: owner' = .*", "it changes the owner only where a machine was cloned"),
      Map.entry("(Renew|StopWatching): silent' = .*", "a node that is watched again may be found silent again"));

  /**
   * A behaviour of the specification, as a list of actions with arguments. In each of its states, the test tries the
   * steps that the specification forbids.
   */
  private static final List<String> RUN =
      List.of("NodeJoin a1", "NodeJoin b1", "NodeJoinComplete b1", "PrimaryResign a1",
          "SyncViews a1", "ElectPrimary a1", "NodeJoin c1",
          "ActivateActor a1 actor", "ReleaseActor a1 actor", "NodeJoinComplete c1", "MigrateActors a1 actorb",
          "ActivateActor b1 actor", "DeactivateActor b1 actor", "ForgetActors a1 actor", "ActivateActor a1 actor",
          "Isolate b", "Isolate a", "HealNetwork", "LeaseEnds c1", "FindSilent a1 c", "LeaseEnds a1",
          "FindSilent b1 a", "DetectFailure b1 a", "NodeLeave c1", "FindSilent c2 c", "MarkNodeFailed b1 a",
          "NodeForget b1 a", "NodeJoin a2", "LeaseEnds a2", "FindSilent b1 a", "DetectFailure b1 a");

  private static final String MODULE = """
      ---- MODULE Droppable ----
      EXTENDS TraceElections, TLC
      NothingStored == %s
      DroppableInit == NothingStored /\\ TraceInit
      Drop(i) ==
        /\\ cut' = cut \\cup {<<"dropped", i>>}
        /\\ UNCHANGED <<store, local, partitioned, actors>>
      DroppableNext ==
        \\/ (TraceSteps /\\ ActorsFollow)
        \\/ ActorActions
        \\/ ActorRequests
        \\/ ElectionActions
        \\/ ElectionRequests
        \\/ \\E i \\in 1..%d : Drop(i)
      ====
      """;
  private static final String CONFIGURATION = """
      INIT DroppableInit
      NEXT DroppableNext
      CONSTANTS
        Nodes = {"a", "b", "c"}
        Processes <- NodeProcesses
        NodeOf <- NodeOfProcess
        None = None
        Links = {}
        Votes = 1
        Faults = %s
        Actors = {"actor"}
        BatchSize = 1
        Releasable = {"actor"}
        Forgettable = {"actor"}
      """.formatted(JournalSpec.faults());
  private static final Set<String> SHOWN = Stream.concat(Stream.of("host", "epoch", "due"),
      new JournalSteps(List.of(NodeId.of("a")), JournalSnapshot.EMPTY).variables().keySet().stream())
      .collect(Collectors.toSet());

  @TempDir
  private Path temp;

  /** The conjuncts that the test has not yet shown to be necessary, by number. */
  private final Map<Integer, Conjunct> open = new HashMap<>();
  /** Caches validation results, because many conjuncts yield the same journals and rejecting a journal is slow. */
  private final Map<List<TraceState>, Boolean> rejected = new HashMap<>();
  private Set<String> unlogged = Set.of();

  private TlcRun spec(Conjuncts conjuncts) throws IOException {
    for (String module : conjuncts.modules()) {
      Files.writeString(temp.resolve(module + ".tla"), conjuncts.droppable(module));
    }
    Files.writeString(temp.resolve("Droppable.tla"),
        MODULE.formatted(TraceJournals.nothingStored("a", "b", "c"), conjuncts.all().size()));
    return TlcRun.of(SPEC, "Droppable", Files.writeString(temp.resolve("Droppable.cfg"), CONFIGURATION))
        .withOverlay(temp);
  }

  @Test
  void each_conjunct_with_a_visible_effect_is_needed_to_reject_some_invalid_journal() throws Exception {
    Conjuncts conjuncts = new Conjuncts(SPEC, "TraceElections", "TraceElectionsNext");
    conjuncts.all().forEach(conjunct -> open.put(conjunct.number(), conjunct));
    assertThat(UNSEEN.keySet()).allMatch(pattern -> open.values().removeIf(each -> each.name().matches(pattern)));
    assertThat(open).hasSizeGreaterThan(50);
    unlogged = UnloggedActions.of(JournalValidator.specification(SPEC, Files.createDirectory(temp.resolve("whole"))));
    TlcRun run = spec(conjuncts);
    Tlc.evaluate(run, spec -> TraceValidator.load(run, unlogged::contains, validator -> {
      follow(spec, validator);
      return open;
    }));
    assertThat(open.values()).extracting(Conjunct::name).isEmpty();
  }

  private void follow(Evaluator spec, TraceValidator validator) {
    StateHandle state = spec.initialStates().get(0);
    List<TraceState> journal = List.of();
    for (String step : RUN) {
      tryWithout(spec, validator, state, journal);
      ActionLabel action =
          spec.actions(state).stream().filter(each -> text(each).equals(step)).findFirst().orElseThrow();
      assertThat(spec.successors(state, action)).as(step).isNotEmpty();
      state = spec.successors(state, action).get(0);
      journal = after(journal, action, state);
    }
    tryWithout(spec, validator, state, journal);
  }

  private static String text(ActionLabel action) {
    return action.action() + action.params().values().stream()
        .map(value -> " " + value.toString().replaceAll("\\W", "")).collect(Collectors.joining());
  }

  private boolean isLogged(ActionLabel action) {
    return !unlogged.contains(action.action()) && !action.action().equals("Drop");
  }

  /** Returns the journal with the step's event appended, if the step produces one. */
  private List<TraceState> after(List<TraceState> journal, ActionLabel action, StateHandle state) {
    if (!isLogged(action)) {
      return journal;
    }
    Map<String, Value> shown = new HashMap<>(state.values());
    shown.keySet().retainAll(SHOWN);
    Value process = action.params().values().iterator().next();
    Value isRunning = ((Value.Fun) state.values().get("running")).entries().get(process);
    shown.put("running", Value.funOf(Map.of(process, isRunning)));
    List<TraceState> longer = new ArrayList<>(journal);
    longer.add(new TraceState(longer.size() + 1, action.action(), action.params(), shown));
    return longer;
  }

  /** Switches off each remaining conjunct in turn, and tries the newly enabled steps in the given state. */
  private void tryWithout(Evaluator spec, TraceValidator validator, StateHandle state, List<TraceState> journal) {
    for (ActionLabel drop : spec.actions(state)) {
      Conjunct conjunct = drop.action().equals("Drop") ? open.get(Integer.parseInt(text(drop).substring(5))) : null;
      if (conjunct != null && isShown(spec, validator, state, conjunct, drop, journal)) {
        open.remove(conjunct.number());
      }
    }
  }

  private boolean isShown(Evaluator spec, TraceValidator validator, StateHandle state, Conjunct conjunct,
      ActionLabel drop, List<TraceState> journal) {
    StateHandle without = spec.successors(state, drop).get(0);
    for (ActionLabel action : spec.actions(state)) {
      // Every membership action includes the TLA+ formula ActorsFollow, so that formula's conjuncts apply too.
      if (conjunct.actions().contains(action.action()) || conjunct.actions().contains("ActorsFollow")) {
        List<Map<String, Value>> allowed =
            spec.successors(state, action).stream().map(SpecConjunctsTest::rest).toList();
        for (StateHandle to : spec.successors(without, action)) {
          List<TraceState> forged = after(journal, action, to);
          if (!allowed.contains(rest(to)) && (forged != journal && decides(validator, drop, forged)
              || spec.actions(to).stream().filter(this::isLogged).anyMatch(next -> spec
                  .successors(to, next).stream()
                  .anyMatch(end -> decides(validator, drop, after(forged, next, end)))))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Returns all variables except {@code cut}, which holds the marker of the disabled conjunct. */
  private static Map<String, Value> rest(StateHandle state) {
    Map<String, Value> values = new HashMap<>(state.values());
    values.remove("cut");
    return values;
  }

  /** Returns whether the journal is rejected with the conjunct, but accepted without it. */
  private boolean decides(TraceValidator validator, ActionLabel drop, List<TraceState> journal) {
    List<TraceState> dropped = new ArrayList<>(journal);
    dropped.add(0, new TraceState(0, drop.action(), drop.params(), Map.of()));
    return isRejected(validator, journal) && !isRejected(validator, dropped);
  }

  private boolean isRejected(TraceValidator validator, List<TraceState> journal) {
    return rejected.computeIfAbsent(journal, _ -> validator.validate(journal.iterator()).rejection().isPresent());
  }
}
