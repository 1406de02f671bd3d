package dev.rollcall.tools.simulate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedThreadsTest {
  private final Fleet fleet = new Fleet(Fleet.newStore(), MembershipConfig.DEFAULT,
      MemberSettings.of(MembershipConfig.DEFAULT), Fleet.Listener.SILENT, 1);
  private final FleetMember first = fleet.add();
  private final FleetMember second = fleet.add();
  private final List<String> log = new ArrayList<>();

  @BeforeEach
  void join() {
    fleet.time().allowSleep();
    fleet.runApplications(1);
    fleet.members().forEach(FleetMember::start);
    pass(10);
  }

  @AfterEach
  void shutDown() {
    fleet.shutDown();
  }

  @Test
  void a_blocking_acquire_times_out_on_the_monotonic_clock() {
    acquire(first);
    pass(1);
    acquire(second);
    pass(1);
    second.stepClock(Duration.ofHours(-1));
    second.suspend();
    pass(2);
    second.wakeUp();
    pass(10);

    assertThat(log).containsExactly("10 n1 holds", "18 n2 times out");
  }

  @Test
  void an_interrupt_reaches_a_paused_thread_when_its_process_resumes() {
    acquire(first);
    Thread waiter = acquire(first);
    pass(1);
    first.pause();
    first.simulated().threads().interrupt(waiter);
    pass(2);
    first.resume();
    pass(10);

    assertThat(log).containsExactly("10 n1 holds", "13 n1 is interrupted");
  }

  @Test
  void close_interrupts_a_job_and_waits_for_it() {
    lead(first);
    pass(1);
    lead(second);
    first.close();
    pass(5);

    assertThat(log).containsExactly("10 n1 leads", "12 n1 has stopped", "12 n2 leads");
    assertThat(first.isRunning()).isFalse();
  }

  private Thread acquire(FleetMember member) {
    return member.simulated().threads().start("caller", () -> {
      try {
        log(member, member.api().lock("a").acquire(Duration.ofSeconds(5)).isHeld() ? "holds" : "has lost");
      } catch (TimeoutException e) {
        log(member, "times out");
      } catch (InterruptedException e) {
        log(member, "is interrupted");
      }
    });
  }

  private void lead(FleetMember member) {
    SimulatedThreads threads = member.simulated().threads();
    member.api().election("e").whileLeading(() -> {
      log(member, "leads");
      try {
        threads.sleep(Duration.ofDays(1));
      } finally {
        threads.sleep(Duration.ofSeconds(1));
        log(member, "has stopped");
      }
    });
  }

  private void log(FleetMember member, String what) {
    log.add(fleet.time().now().toSeconds() + " " + member.node() + " " + what);
  }

  private void pass(int seconds) {
    fleet.time().pass(Duration.ofSeconds(seconds));
  }
}
