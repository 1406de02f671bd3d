package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that random schedules try each {@link RequestedAction}, including one that the simulator does not know. */
class RandomRequestsTest {
  private static final Duration LASTS = Duration.ofMinutes(1);
  private static final RequestedAction LINGER = new Linger();
  private static final Protocol EXTENDED = new Protocol(
      Stream.concat(Protocol.standard().actions().stream(), Stream.of(LINGER)).toList(),
      Protocol.standard().settlement());

  /** A request with a target, which only a Leaving node performs. */
  private static final class Linger extends RequestedAction {
    Linger() {
      super("Linger", "linger", Guards.OWNS_RECORD, Guards.state("leaving", NodeState.LEAVING));
    }

    @Override
    public boolean hasTarget() {
      return true;
    }

    @Override
    protected ProcessState effect(Attempt attempt) {
      attempt.registry().putPrimary(attempt.registry().primary());
      return attempt.process();
    }
  }

  private static Stream<Schedule> schedules(Map<ScheduledAction, Double> rates) {
    return LongStream.rangeClosed(1, 50).mapToObj(new ScheduleGenerator(3, LASTS, rates, EXTENDED)::generate);
  }

  private static List<Entry> entries(Schedule schedule, ScheduledAction action) {
    return schedule.entries().stream().filter(entry -> entry.action() == action).toList();
  }

  private static Map<ScheduledAction, Double> withRate(Map<ScheduledAction, Double> rates, double rate) {
    Map<ScheduledAction, Double> changed = new HashMap<>(rates);
    changed.put(ScheduledAction.REQUEST, rate);
    return changed;
  }

  @Test
  void each_default_schedule_draws_each_request_of_the_protocol() {
    assertThat(schedules(ScheduleGenerator.WITH_APPLICATIONS)).allSatisfy(schedule -> assertThat(
        entries(schedule, ScheduledAction.REQUEST))
        .map(entry -> entry.request().actionIn(EXTENDED).orElseThrow().name())
        .contains("PrimaryResign", "Linger"));
  }

  @Test
  void requests_change_no_other_entry_and_a_rate_of_zero_draws_none() {
    assertThat(schedules(ScheduleGenerator.WITH_APPLICATIONS).map(schedule -> schedule.with(schedule.entries().stream()
        .filter(entry -> entry.action() != ScheduledAction.REQUEST && entry.action() != ScheduledAction.HANG_DRAINS)
        .toList()))).isEqualTo(schedules(withRate(ScheduleGenerator.WITH_APPLICATIONS, 0)).toList());
  }

  @Test
  void a_drain_hangs_in_some_schedules_and_only_if_they_have_applications() {
    assertThat(schedules(ScheduleGenerator.WITH_APPLICATIONS))
        .map(schedule -> entries(schedule, ScheduledAction.HANG_DRAINS).isEmpty()).contains(true, false);
    assertThat(schedules(withRate(ScheduleGenerator.RATES, 1)))
        .allMatch(schedule -> entries(schedule, ScheduledAction.HANG_DRAINS).isEmpty());
  }

  @Test
  void a_guided_search_works_with_requests_alone() {
    ScheduleGenerator generator = new ScheduleGenerator(3, LASTS, Map.of(ScheduledAction.REQUEST, 1.0));

    assertThat(generator.generate(1).entries()).isNotEmpty();
    assertThat(generator.randomFault(new SplittableRandom(1), Duration.ZERO)).isEmpty();
  }

  @Test
  void a_request_is_performed_in_a_state_that_lasts_only_while_a_drain_hangs() {
    Entry leave = new Entry(Duration.ofSeconds(10), ScheduledAction.NODE_LEAVE, List.of(NodeId.of("n2")), null);
    Schedule schedule = new Schedule(1, 3, MembershipConfig.DEFAULT, false, LASTS, List.of(leave));
    RandomRequests requests = new RandomRequests(schedule, new SplittableRandom(1), true);
    Duration afterUsualDrain = leave.at().plusSeconds(3);

    Stream<List<Entry>> late = Stream.generate(() -> requests.draw(LINGER)).limit(200)
        .filter(drawn -> drawn.getLast().at().compareTo(afterUsualDrain) > 0 && drawn.size() > 1);

    assertThat(late).anyMatch(drawn -> new Simulation(
        schedule.with(Stream.concat(Stream.of(leave), drawn.stream()).toList()),
        new MemberActions(EXTENDED, ActorActions.STANDARD), false).run().requests().get("Linger") > 0);
  }

  @Test
  void only_a_performed_request_is_counted() {
    Entry resign = new Entry(Duration.ofSeconds(10), ScheduledAction.REQUEST, List.of(),
        new ActionRequest("PrimaryResign", Optional.empty()));
    Entry linger = new Entry(Duration.ofSeconds(11), ScheduledAction.REQUEST, List.of(),
        new ActionRequest("Linger", Optional.of(NodeId.of("n1"))));
    Schedule schedule = new Schedule(1, 3, MembershipConfig.DEFAULT, false, LASTS, List.of(resign, linger));

    SimulationResult result = new Simulation(schedule, new MemberActions(EXTENDED, ActorActions.STANDARD), false).run();

    assertThat(result.requests()).containsEntry("PrimaryResign", 1L).containsEntry("Linger", 0L)
        .doesNotContainKey("NodeJoin");
  }
}
