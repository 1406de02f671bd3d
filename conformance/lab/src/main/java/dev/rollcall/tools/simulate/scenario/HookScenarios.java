package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CHANGES_ARE_DELIVERED_ONCE;
import static dev.rollcall.tools.history.Guarantee.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Guarantee.SLOW_LISTENER_KEEPS_LEASE;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.history.Interceptor;
import dev.rollcall.tools.simulate.scenario.Hook.Failure;
import dev.rollcall.tools.simulate.scenario.Hook.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gives each {@link Hook} each of its failures, and compares the run with a control run of the same seed, in which the
 * hook succeeds. Each step, callback and completed future of the control run must occur no later. A hang may delay only
 * what is queued behind it, until it ends, and a leave that waits for the drain hook, by the drain timeout.
 */
final class HookScenarios extends ClusterScript {
  private static final List<Hook.Case> CASES = Hook.cases();
  private static final String SUBJECT = "n2";

  private final boolean isControl;
  private final Map<Occurrence, Duration> times = new LinkedHashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final CompletableFuture<Void> hang = new CompletableFuture<>();
  private Hook hook;
  private Failure failure;
  /** False if the hook succeeds, as it does in the control run. */
  private boolean isInjected;
  private boolean wasInvoked;
  private Duration hangEnd = Duration.ZERO;

  /**
   * @param number counts the occurrences with the same text
   * @param sharesThread whether it runs on the thread of the hook under test
   */
  private record Occurrence(String text, int number, boolean sharesThread) {}

  HookScenarios() {
    this(false);
  }

  private HookScenarios(boolean isControl) {
    this.isControl = isControl;
  }

  @Checks({SLOW_LISTENER_KEEPS_LEASE, CHANGES_ARE_DELIVERED_ONCE, FUTURES_COMPLETE})
  void a_hook_that_fails_delays_nothing_that_its_success_would_not() {
    Hook.Case tested = oneOf(CASES.toArray(Hook.Case[]::new));
    hook = tested.hook();
    failure = tested.failure();
    HookScenarios control = new HookScenarios(true);
    // If the control run fails, this run repeats it, and so reports that failure.
    isInjected = !isControl && run().repeatWith(control).failure().isEmpty();

    play();

    control.times.forEach(this::requireInTime);
  }

  /** Once the hook has been invoked, the script waits for nothing but time, so that both runs make the same calls. */
  private void play() {
    ScriptedMember n1 = start();
    ScriptedMember n2 = start();
    if (hook.kind() == Kind.OBSERVER) {
      // The observer has its own process, because its reads would change the read versions that a member reuses.
      ScriptedMember router = outsider();
      router.openObserver(real -> hooked(router, Kind.OBSERVER, MembershipListener.class, real));
    }
    trigger(n1, n2);
    awaitInvocation();

    joinAndLeave(1);
    pass(!failure.isHang() ? POLL : delaysDrain() ? DRAIN_TIMEOUT.plus(SOON) : FAILOVER);
    hangEnd = now();
    hang.complete(null);
    pass(MOMENT);
    observe(n2, "leave()", n2.leave());
    pass(SOON);
    observe(n2, "close()", n2.close());
    pass(SOON);
  }

  /** Causes the event of the hook. Without an entry here, a join must cause it. */
  private void trigger(ScriptedMember n1, ScriptedMember n2) {
    switch (hook.kind() == Kind.DRAIN ? "drain" : hook.method()) {
      case "left" -> observe(n1, "leave()", n1.leave());
      case "primaryLost" -> observe(n1, "resign()", n1.resign());
      case "suspected", "failed" -> n1.crash();
      case "drain" -> observe(n2, "leave()", n2.leave());
      case "evicted" -> n2.evict();
      case "closed" -> observe(n2, "close()", n2.close());
      case "leaseLost", "leaseRegained", "paused" -> {
        n2.pause();
        pass(LEASE);
        n2.heal();
      }
      case "superseded" -> {
        n2.pause();
        await(secondProcessOf(n2).saw("joined n2"), RECOVERY);
        n2.heal();
      }
      case "damaged" -> {
        Runnable repair = damage(Keys::primary);
        awaitInvocation();
        repair.run();
      }
      case "missed" -> {
        n2.fillListenerQueue();
        pass(MOMENT);
        joinAndLeave(1);
        pass(MOMENT);
        n2.unblockAll();
      }
      default -> {}
    }
  }

  private void awaitInvocation() {
    await(new Condition(hook + " is invoked", () -> wasInvoked), RECOVERY);
  }

  /** Returns whether a leave waits for the hook. The drain hook is queued behind {@code evicted}. */
  private boolean delaysDrain() {
    return hook.kind() == Kind.DRAIN || hook.method().equals("evicted");
  }

  private ScriptedMember start() {
    ScriptedMember member = run().start(run().fleet().add(), WorkKind.WORKER, this::addHooks);
    observe(member, "join()", member.join());
    pass(SOON);
    return member;
  }

  private void addHooks(ScriptedMember member, MemberBuilder builder) {
    MemberMetrics steps = new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        if (result.equals("performed")) {
          record(member + " takes " + action, false);
        }
      }
    };
    MembershipListener listener = new ScriptedListener(member::callback);
    builder.listener(member.application().listener(hooked(member, Kind.LISTENER, MembershipListener.class, listener)))
        .metrics(hooked(member, Kind.METRICS, MemberMetrics.class, steps)).drain(() -> drain(member))
        .executor(task -> {
          mayFail(member, new Hook(Kind.EXECUTOR, "execute"));
          member.process().inBackground(task);
        });
  }

  private <T> T hooked(ScriptedMember member, Kind kind, Class<T> type, T target) {
    return Interceptor.wrap(type, target, (method, proceed) -> {
      Object result = proceed.get();
      invoke(member, new Hook(kind, method));
      return result;
    });
  }

  /** The future under test completes after a moment, when the member's thread is idle and must be woken. */
  private CompletionStage<?> drain(ScriptedMember member) {
    if (!invoke(member, new Hook(Kind.DRAIN, "get")) || !failure.isOfFuture()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> drained = new CompletableFuture<>();
    after(MOMENT, () -> {
      if (!isInjected) {
        drained.complete(null);
      } else if (failsAs(Failure.FUTURE_FAILS)) {
        drained.completeExceptionally(new IllegalStateException("thrown by the scenario"));
      }
    });
    return drained;
  }

  /** Records the invocation, and returns whether it is that of the hook under test. */
  private boolean invoke(ScriptedMember member, Hook invoked) {
    // A refused step also reaches the metrics, but is no progress.
    if (!invoked.method().equals("step")) {
      record(member + " invokes " + invoked, sharesThread(member, invoked.kind()));
    }
    return mayFail(member, invoked);
  }

  private boolean mayFail(ScriptedMember member, Hook invoked) {
    if (!invoked.equals(hook) || !isSubject(member, invoked.kind())) {
      return false;
    }
    if (!wasInvoked) {
      wasInvoked = true;
      run().log("* at " + member + ", " + hook + " " + (isInjected ? failure : "succeeds"));
    }
    if (failsAs(Failure.THROWS)) {
      // A handler of exceptions would miss an error.
      throw new AssertionError("thrown by the scenario");
    } else if (failsAs(Failure.HANGS)) {
      member.threads().join(hang);
    }
    return true;
  }

  private boolean failsAs(Failure how) {
    return isInjected && failure == how;
  }

  private static boolean isSubject(ScriptedMember member, Kind kind) {
    return kind == Kind.OBSERVER || member.toString().equals(SUBJECT);
  }

  /** The drain hook and the futures share the thread of the listener. */
  private boolean sharesThread(ScriptedMember member, Kind kind) {
    return isSubject(member, kind) && kind != Kind.METRICS && (kind == Kind.OBSERVER) == (hook.kind() == Kind.OBSERVER);
  }

  private void observe(ScriptedMember member, String method, Call<?> call) {
    call.future().thenRun(() -> record(member + "'s " + method + " succeeds", sharesThread(member, Kind.LISTENER)));
  }

  private void record(String text, boolean sharesThread) {
    times.put(new Occurrence(text, counts.merge(text, 1, Integer::sum), sharesThread), now());
  }

  private void requireInTime(Occurrence occurrence, Duration usual) {
    Duration due = failure.isHang() && delaysDrain() ? usual.plus(DRAIN_TIMEOUT).plus(MOMENT) : usual;
    if (failure == Failure.HANGS && occurrence.sharesThread) {
      // An observer must also read what has changed in the meantime.
      due = Collections.max(List.of(due, hangEnd)).plus(hook.kind() == Kind.OBSERVER ? MOMENT : Duration.ZERO);
    }
    Optional<Duration> actual = Optional.ofNullable(times.get(occurrence));
    if (actual.orElse(now()).compareTo(due) > 0) {
      run().stop(ScenarioFailure.delayedByHook(now(), hook + " " + failure, occurrence.text, usual, due, actual));
    }
  }
}
