package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.LeastLoaded;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/**
 * Tests in virtual time when a failure overtakes a stage. The member has not joined, so each placement fails. From the
 * first stage on, its executor runs tasks on the calling thread, so it always seems to have a free thread.
 */
class BatchFailuresTest {
  private final List<String> log = new ArrayList<>();
  private final Queue<Runnable> held = new ArrayDeque<>();
  private Executor workers = held::add;
  private final ManualMember member = new ManualMember(
      "n1", new MemoryStore(), Runnable::run, task -> workers.execute(task), Runnable::run, new LeastLoaded());

  @Test
  void a_slow_stage_is_overtaken_by_a_later_request_but_not_by_an_earlier_one() {
    place("slow", () -> {
      place("later", () -> {});
      pass(200);
    });
    place("earlier", () -> {});

    runHeldTasks();

    assertThat(log).containsExactly("+slow", "+later", "-later", "-slow", "+earlier", "-earlier");
  }

  @Test
  void quick_stages_are_not_overtaken_even_if_together_they_take_long() {
    place("a", () -> {
      place("b", () -> {
        place("c", () -> {});
        pass(40);
      });
      pass(40);
    });

    runHeldTasks();

    assertThat(log).containsExactly("+a", "-a", "+b", "-b", "+c", "-c");
  }

  @Test
  void only_one_thread_of_the_applications_executor_overtakes() {
    place("a", () -> {
      place("b", () -> {
        place("c", () -> {});
        pass(200);
      });
      pass(200);
    });

    runHeldTasks();

    assertThat(log).containsExactly("+a", "+b", "-b", "+c", "-c", "-a");
  }

  @Test
  void a_request_that_no_stage_has_made_does_not_overtake_on_the_applications_executor() {
    place("slow", () -> {
      CompletableFuture.runAsync(() -> place("unrelated", () -> {})).join();
      pass(200);
    });

    runHeldTasks();

    assertThat(log).containsExactly("+slow", "-slow", "+unrelated", "-unrelated");
  }

  @Test
  void health_reports_a_blocked_stage_only_while_a_failure_waits_for_it() {
    List<Boolean> stalled = new ArrayList<>();
    place("blocked", () -> {
      CompletableFuture<?> waiting =
          CompletableFuture.supplyAsync(() -> member.driver().actors().place(ActorId.of("waiting"))).join();
      pass(60_000);
      stalled.add(isStalled());
      waiting.cancel(false);
      stalled.add(isStalled());
    });

    runHeldTasks();

    assertThat(stalled).containsExactly(true, false);
  }

  private boolean isStalled() {
    return member.driver().health().complaints().stream()
        .anyMatch(issue -> issue.code() == Complaint.Code.EXECUTOR_STALLED && issue.text().contains("placement"));
  }

  private void place(String actor, Runnable stage) {
    member.driver().actors().place(ActorId.of(actor)).whenComplete((placed, failure) -> {
      log.add("+" + actor);
      workers = Runnable::run;
      stage.run();
      log.add("-" + actor);
    });
  }

  private void pass(int millis) {
    member.pauseFor(Duration.ofMillis(millis));
    member.driver().runTimers();
  }

  private void runHeldTasks() {
    while (!held.isEmpty()) {
      held.remove().run();
    }
  }
}
