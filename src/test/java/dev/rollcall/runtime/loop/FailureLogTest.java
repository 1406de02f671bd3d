package dev.rollcall.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeState;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** A failure that repeats does not fill the log. */
class FailureLogTest {
  private final List<String> lines = new ArrayList<>();
  private long nowNanos = Long.MAX_VALUE - 1;
  private final FailureLog log = new FailureLog(logger(lines), "cluster=orders node=n1", () -> nowNanos);

  private static Logger logger(List<String> lines) {
    return (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class},
        (proxy, method, arguments) -> {
          if (!method.getName().equals("debug")) {
            lines.add(method.getName() + " " + arguments[0]);
          }
          return null;
        });
  }

  private static IllegalStateException thrownHere() {
    return new IllegalStateException("at " + System.nanoTime());
  }

  @Test
  void when_a_failure_repeats_then_it_is_logged_at_once_and_then_rarely_with_the_number_in_between() {
    for (int i = 0; i < 100; i++) {
      log.error("run failed", "; will retry", thrownHere());
    }
    assertThat(lines).containsExactly("error run failed cluster=orders node=n1; will retry");
    nowNanos += FailureLog.PAUSE.toNanos();
    log.error("run failed", "; will retry", thrownHere());
    log.error("run failed", "; will retry", thrownHere());
    assertThat(lines).hasSize(2)
        .endsWith(
            "error run failed cluster=orders node=n1; will retry; happened 99 more times since the last such line");
  }

  @Test
  void when_another_failure_comes_meanwhile_then_it_is_logged_at_once() {
    log.warn("listener failed", " event=left", thrownHere());
    log.warn("listener failed", " event=left", new IllegalStateException("from another line"));
    log.warn("listener failed", " event=left", new AssertionError("of another class"));
    log.warn("metrics failed", "", thrownHere());
    assertThat(lines).containsExactly("warn listener failed cluster=orders node=n1 event=left",
        "warn listener failed cluster=orders node=n1 event=left",
        "warn listener failed cluster=orders node=n1 event=left", "warn metrics failed cluster=orders node=n1");
  }

  @Test
  void when_the_wall_clock_throws_at_each_run_then_the_member_reports_one_pause() {
    ManualMember n1 = new ManualMember("n1", new MemoryStore());
    AtomicBoolean fails = new AtomicBoolean();
    NodeContext sound = n1.context();
    InstantSource wallClock = () -> {
      if (fails.get()) {
        throw thrownHere();
      }
      return sound.wallClock().instant();
    };
    MemberDriver driver = new MemberDriver(new NodeContext(sound.self(), sound.address(), sound.keys(), sound.store(),
        sound.clock(), wallClock, sound.reachability(), sound.config(), sound.tokens(), sound.journal()),
        Protocol.standard(), ManualMember.SETTINGS, n1.environment());
    driver.join();
    while (driver.state() != NodeState.ACTIVE) {
      driver.run();
    }
    // An open join makes each run read the lease outside any task, so that the whole run fails.
    driver.join();
    fails.set(true);
    for (int i = 0; i < 10; i++) {
      n1.pauses(ManualMember.SETTINGS.pollInterval().multipliedBy(2));
      assertThatThrownBy(driver::run).isInstanceOf(IllegalStateException.class);
    }
    assertThat(n1.measured()).filteredOn(line -> line.startsWith("paused")).hasSize(1);
  }
}
