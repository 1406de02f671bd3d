package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.TestProcesses;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.cluster.UnreadableKeys;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that simulations are repeatable, inject every kind of fault, and detect violations. */
class SimulationTest {
  private static final Duration MINUTES = Duration.ofMinutes(5);
  private static final ScheduleGenerator GENERATOR = new ScheduleGenerator(5, MINUTES, ScheduleGenerator.RATES);
  private static final NodeId N1 = NodeId.of("n1");

  private static SimulationResult run(Schedule schedule) {
    return new Simulation(schedule, MemberActions.STANDARD, true).run();
  }

  private static Schedule schedule(Entry... entries) {
    return new Schedule(1, 3, MembershipConfig.DEFAULT, true, MINUTES, List.of(entries));
  }

  private static Entry at(int seconds, ScheduledAction action, Object argument, NodeId... nodes) {
    return new Entry(Duration.ofSeconds(seconds), action, List.of(nodes), argument);
  }

  /** Prints the timelines of some seeds. */
  static final class Timelines {
    private Timelines() {}

    public static void main(String[] arguments) {
      System.out.print(ofSomeSeeds());
    }

    static String ofSomeSeeds() {
      StringBuilder timelines = new StringBuilder();
      for (long seed = 1; seed <= 10; seed++) {
        SimulationResult result = run(GENERATOR.generate(seed));
        result.timeline().forEach(line -> timelines.append(line).append('\n'));
        timelines.append(result.happened()).append(' ').append(result.checked()).append(' ').append(result.refused())
            .append('\n');
      }
      return timelines.toString();
    }
  }

  private static String timelinesOfAnotherProcess() throws IOException {
    Process process = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
        Timelines.class.getName()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  @Tag("slow")
  void a_seed_gives_the_same_timeline_in_another_jvm() throws IOException {
    String here = Timelines.ofSomeSeeds();
    assertThat(here).contains("* all faults end", "* the cluster has recovered");
    assertThat(timelinesOfAnotherProcess()).isEqualTo(here);
  }

  static Stream<ScheduledAction> faults() {
    return ScheduleGenerator.RATES.keySet().stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("slow")
  void each_kind_of_fault_can_be_injected_alone_and_violates_no_property(ScheduledAction fault) {
    ScheduleGenerator only = new ScheduleGenerator(3, MINUTES, Map.of(fault, 1.0));
    long happened = 0;
    for (long seed = 1; seed <= 10; seed++) {
      SimulationResult result = run(only.generate(seed));
      assertThat(result.violations()).as("seed %d", seed).isEmpty();
      happened += result.happened().getOrDefault(fault, 0L);
    }
    assertThat(happened).isPositive();
  }

  @Test
  @Tag("slow")
  void a_scheduled_fault_that_is_impossible_in_the_current_state_is_skipped_and_counted_as_such() {
    SimulationResult result = run(schedule(at(60, ScheduledAction.NODE_RESUME, null), at(70, ScheduledAction.NODE_CRASH,
        null, N1), at(80, ScheduledAction.NODE_CRASH, null, N1)));
    assertThat(result.violations()).isEmpty();
    assertThat(result.idle()).isEqualTo(2);
    assertThat(result.happened()).isEqualTo(Map.of(ScheduledAction.NODE_CRASH, 1L));
    assertThat(result.timeline()).contains("   70.00  * NodeCrash n1", "   80.00  - NodeCrash n1");
  }

  @Test
  void the_timeline_lists_a_schedule_entry_before_the_events_that_it_causes() {
    List<String> timeline = run(schedule(at(60, ScheduledAction.NODE_LEAVE, null, N1))).timeline();
    assertThat(timeline.subList(timeline.indexOf("   60.00  * NodeLeave n1"), timeline.size()))
        .contains("   60.00  primaryLost n1 term 1, says n1", "   60.10  left n1, says n1");
  }

  /** A paused process has not yet received its leave request, but will leave as soon as it resumes. */
  @Test
  void the_simulator_does_not_count_a_paused_process_as_a_survivor_if_its_leave_is_pending() {
    SimulationResult result = run(schedule(at(60, ScheduledAction.NODE_PAUSE, null),
        at(299, ScheduledAction.NODE_LEAVE, null)));
    assertThat(result.violations()).isEmpty();
  }

  @Test
  void random_schedules_stay_within_the_assumptions_of_the_protocol() {
    for (long seed = 1; seed <= 500; seed++) {
      assertThat(GENERATOR.generate(seed).beyondAssumptions()).isEmpty();
    }
  }

  @Test
  void random_schedules_cover_every_kind_of_store_latency() {
    List<Schedule> schedules = LongStream.rangeClosed(1, 200).mapToObj(GENERATOR::generate).toList();
    assertThat(schedules).anyMatch(schedule -> schedule.slowestTrip().isZero())
        .anyMatch(schedule -> schedule.links().size() == 1 && !schedule.slowestTrip().isZero())
        .anyMatch(schedule -> Set.copyOf(schedule.links()).size() == 5)
        .anyMatch(schedule -> schedule.links().get(0).readVersion().toSeconds() >= 2);
    assertThat(schedules.stream().flatMap(schedule -> schedule.links().stream()).mapToLong(
        link -> link.roundTrip().toMillis()).max().orElseThrow()).isBetween(600L, 833L);
  }

  @Test
  void random_schedules_make_every_kind_of_key_unreadable_in_both_ways() {
    for (ScheduledAction fault : List.of(ScheduledAction.FAIL_READS, ScheduledAction.HANG_READS)) {
      assertThat(LongStream.rangeClosed(1, 200).mapToObj(GENERATOR::generate).flatMap(each -> each.entries().stream())
          .filter(entry -> entry.action() == fault).map(Entry::argument)).containsAll(UnreadableKeys.KINDS.keySet());
    }
  }

  @ParameterizedTest
  @CsvSource({"0, INSTANT, 18, ''", "0, INSTANT, 22, RetriesBackOff", "1, INSTANT, 4, ''",
      "1, INSTANT, 6, RetriesBackOff", "2, INSTANT, 18, ''", "2, INSTANT, 22, RetriesBackOff",
      "1, DISTANT, 6, RetriesBackOff", "1, THROTTLED, 18, ''", "1, THROTTLED, 22, RetriesBackOff"})
  void a_member_may_run_twenty_times_its_idle_transactions_but_five_times_if_only_one_kind_of_key_fails(
      int unreadableKinds, String link, int multiple, String broken) {
    Latency latency = switch (link) {
      case "DISTANT" -> new Latency(Duration.ofMillis(1), Duration.ZERO);
      case "THROTTLED" -> new Latency(Duration.ofMillis(1), Duration.ofMillis(1));
      default -> Latency.NONE;
    };
    MemberBuild hasty = assembly -> MemberActions.STANDARD.start(Builds.with(assembly, "settings",
        assembly.settings().withHeartbeatInterval(assembly.settings().heartbeatInterval().dividedBy(multiple))));
    Schedule idle = new Schedule(1, 1, MembershipConfig.DEFAULT, false, Duration.ofSeconds(80),
        Stream.of("journal", "receipts").limit(unreadableKinds)
            .map(kind -> at(0, ScheduledAction.FAIL_READS, kind, N1)).toList());

    SimulationResult result = new Simulation(idle.withLinks(List.of(latency)), hasty, false).run();

    assertThat(String.join(",", result.broken())).isEqualTo(broken);
  }

  /** After the restarts, n2 is Joining while every heartbeat fails. Its attempts take longer than their backoff. */
  @Test
  void a_joining_member_on_a_slow_link_does_not_flood_the_store_during_an_outage() {
    Schedule outage = ScheduleFile.read("outage.json", """
        {"seed": 516, "nodes": 2, "votes": 1, "probes": false, "lasts": "PT2M",
         "defaults": ["leaveOnClose", "metrics"],
         "links": [{"roundTrip": "PT0.216046022S", "readVersion": "PT0S"},
           {"roundTrip": "PT0.357412701S", "readVersion": "PT0S"}],
         "entries": [{"at": "PT18.489S", "action": "NodeCrash"}, {"at": "PT33.147S", "action": "NodeStart"},
           {"at": "PT57.312S", "action": "NodeCrash"}, {"at": "PT57.317S", "action": "NodeStart"},
           {"at": "PT77.68S", "action": "FailReads", "keys": "primary"}]}
        """);

    assertThat(run(outage).broken()).isEmpty();
  }

  @Test
  void a_lease_that_expires_without_a_fault_is_a_violation() {
    Simulation simulation = new Simulation(schedule(), MemberActions.STANDARD, false);
    Fleet fleet = simulation.fleet();
    fleet.time().at(Duration.ofSeconds(20).toNanos(), () -> fleet.member(N1).cut());
    assertThat(simulation.run().broken()).containsExactly("HealthyKeepsLease");
  }

  @Test
  void shrinking_a_schedule_preserves_its_link_latencies() {
    Schedule slow = schedule(at(60, ScheduledAction.NODE_CRASH, null, N1));
    List<Latency> links = List.of(new Latency(Duration.ofMillis(1), Duration.ZERO));
    assertThat(Shrinker.shrink(slow.withLinks(links), _ -> true).links()).isEqualTo(links);
  }

  @Test
  @Tag("slow")
  void a_paused_process_learns_that_a_new_process_of_its_node_has_superseded_it() {
    SimulationResult result = run(schedule(at(60, ScheduledAction.NODE_PAUSE, 2, N1),
        at(65, ScheduledAction.NODE_START_ELSEWHERE, null, N1), at(120, ScheduledAction.NODE_RESUME, null, N1)));
    assertThat(result.violations()).isEmpty();
    assertThat(result.timeline()).anyMatch(line -> line.endsWith("n1 superseded"));
  }

  /** Leases assume that clock drift stays within {@code maxDrift}, whereas fences depend only on the store. */
  @Test
  @Tag("slow")
  void excessive_clock_drift_causes_two_primaries_but_fences_reject_the_stale_writes() {
    Schedule beyond = schedule(at(60, ScheduledAction.DRIFT_CLOCK, -0.9, N1),
        at(61, ScheduledAction.CUT_STORE, null, N1), at(90, ScheduledAction.HEAL_STORE, null, N1));
    assertThat(beyond.beyondAssumptions())
        .containsExactly("clocks run up to 900.0 % faster than others, but maxDrift is 1.0 %");
    SimulationResult result = run(beyond);
    assertThat(result.broken()).contains("NoSplitBrain").doesNotContain("FencedWrites");
    assertThat(result.refused()).isPositive();
  }

  @Test
  @Tag("slow")
  void the_journal_of_a_run_can_be_read_from_its_store() {
    Simulation simulation = new Simulation(GENERATOR.generate(1), MemberActions.STANDARD, false);
    simulation.keepJournal();
    assertThat(simulation.run().passed()).isTrue();
    assertThat(simulation.journal()).extracting(entry -> entry.event().action())
        .contains("NodeJoin", "NodeJoinComplete", "SendHeartbeat");
  }

  @Test
  void each_fault_of_the_cluster_has_an_action_that_activates_it() {
    assertThat(InjectedFault.values()).allMatch(fault -> ScheduledAction.of(fault).fault() == fault);
  }
}
