package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.protocol.Settlement;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a member takes a requested action which is listed only in its protocol. */
class RequestTaskTest {
  private final List<String> targets = new ArrayList<>();
  private Fault fault = Fault.NONE;
  private final ManualMember n1 = new ManualMember("n1", new ScriptedStore(new MemoryStore(), transaction -> fault));
  private final MemberDriver driver = new MemberDriver(n1.context(),
      new Protocol(Stream.concat(Protocol.standard().actions().stream(), Stream.of(new Mark())).toList(),
          new Settlement()),
      ActorActions.STANDARD, ManualMember.SETTINGS, n1.environment());

  private final class Mark extends RequestedAction {
    Mark() {
      super("Mark", "mark",
          new Guard<>("allowed", Refusal.NOT_PRIMARY, attempt -> !attempt.target().value().equals("forbidden")));
    }

    @Override
    public boolean hasTarget() {
      return true;
    }

    @Override
    protected ProcessState effect(Attempt attempt) {
      targets.add(attempt.target().value());
      attempt.registry().putPrimary(attempt.registry().primary());
      return attempt.process();
    }
  }

  private CompletableFuture<Void> mark(String target) {
    return driver.request(Mark.class, NodeId.of(target));
  }

  /** Runs the driver whenever it is due, and returns how long the future took to succeed. */
  private Duration runUntilDone(CompletableFuture<?> future) {
    Duration taken = Duration.ZERO;
    Duration wait = Duration.ZERO;
    for (int runs = 0; runs < 100 && !future.isDone(); runs++) {
      n1.pauseFor(wait);
      taken = taken.plus(wait);
      wait = Duration.ofNanos(driver.run());
    }
    assertThat(future).isCompleted();
    return taken;
  }

  @Test
  void requests_are_performed_in_order_and_without_delay() {
    runUntilDone(driver.join());
    List<CompletableFuture<Void>> requests = List.of(mark("a"), mark("b"), driver.resign(), mark("a"));
    assertThat(runUntilDone(requests.get(3))).isZero();
    assertThat(requests).allSatisfy(request -> assertThat(request).isCompleted());
    assertThat(targets).containsExactly("a", "b", "a");
  }

  @Test
  void a_guard_fails_only_the_request_that_it_refuses() {
    runUntilDone(driver.join());
    CompletableFuture<Void> refused = mark("forbidden");
    runUntilDone(mark("a"));
    assertThatThrownBy(() -> refused.getNow(null)).hasRootCauseMessage("Mark of n1 was refused: NOT_PRIMARY");
  }

  static Stream<Fault> faults() {
    return Stream.of(Fault.CONFLICT, Fault.unavailableAt(1), Fault.UNKNOWN_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void a_request_is_performed_once_despite_a_store_failure(Fault injected) {
    runUntilDone(driver.join());
    runUntilDone(mark("a"));
    fault = injected;
    CompletableFuture<Void> request = mark("b");
    driver.run();
    assertThat(request).isNotDone();
    fault = Fault.NONE;
    runUntilDone(request);
    assertThat(n1.recordedMetrics()).filteredOn(line -> line.startsWith("Mark "))
        .map(line -> line.startsWith("Mark performed")).containsExactly(true, false, true);
  }

  @Test
  void a_node_that_is_not_a_member_refuses_a_request() {
    assertThatThrownBy(() -> mark("a").getNow(null))
        .hasRootCauseMessage("Mark of n1 was refused: the node is not a member; join first");
  }

  @Test
  void a_request_with_an_invalid_target_is_not_queued() {
    runUntilDone(driver.join());
    assertThatIllegalArgumentException().isThrownBy(() -> mark("n1")).withMessageContaining("its own node");
    runUntilDone(mark("a"));
  }
}
