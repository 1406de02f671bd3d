package dev.rollcall.tools.stress;

import static java.util.concurrent.TimeUnit.MINUTES;

import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Closes, pauses, disconnects and duplicates random processes, and changes their clocks. Not thread-safe. */
final class ProcessFaults {
  private static final Duration MAX_DURATION = Duration.ofMillis(2_500);

  private final StressCluster cluster;
  private final Chaos chaos;
  private final Shape shape;
  private final List<CompletableFuture<?>> ends = new ArrayList<>();

  ProcessFaults(StressCluster cluster) {
    this.cluster = cluster;
    this.chaos = cluster.chaos();
    this.shape = cluster.shape();
  }

  /** Injects faults for the given time, or until the first violation. */
  void injectFor(Duration time) {
    long began = System.nanoTime();
    while (System.nanoTime() - began < time.toNanos() && !cluster.isViolated()) {
      injectOne();
      bringBack();
      chaos.sleepUpTo(shape.faultInterval());
    }
  }

  /** Waits until each fault that lasts for a while has ended. */
  void awaitEnds() {
    ends.forEach(end -> end.orTimeout(1, MINUTES).join());
  }

  private void injectOne() {
    int processes = cluster.running().size();
    Predicate<StressMember> isSpare = _ -> processes >= shape.majority();
    Predicate<StressMember> isActive = process -> process.api().state() == NodeState.ACTIVE;
    switch (chaos.nextInt(13)) {
      case 0 ->
          victim(Trouble.CLOSED, isSpare).ifPresent(process -> ends.add(chaos.after(Duration.ZERO, process::close)));
      case 1 -> victim(Trouble.TWIN, one -> processes < shape.maxProcesses() && cluster.processesOf(one.node()) == 1)
          .map(StressMember::node).ifPresent(cluster::start);
      case 2 -> victim(Trouble.LEFT, isActive).ifPresent(StressMember::leave);
      case 3 -> victim(Trouble.JOINED_WHILE_LEAVING, isActive).ifPresent(process -> {
        process.leave();
        process.join();
      });
      case 4 -> forAWhile(Trouble.CUT, _ -> true, process -> process.link().cut(), StressMember::reconnect);
      case 5 -> forAWhile(Trouble.VANISHED, isSpare, StressMember::vanish, StressMember::close);
      case 6, 7 -> forAWhile(Trouble.PAUSED, _ -> true, StressMember::pause, StressMember::resume);
      case 8 -> forAWhile(Trouble.SUSPENDED, _ -> true, process -> process.clock().run(0, 1), StressMember::drift);
      case 9, 10 -> victim(Trouble.RESIGNED, process -> process.api().isPrimary()).ifPresent(StressMember::resign);
      default -> victim(Trouble.CLOCKS_DRIFTED, _ -> true).ifPresent(StressMember::drift);
    }
  }

  /** Restarts or rejoins a node now and then, so that the cluster does not die out. */
  private void bringBack() {
    List<NodeId> stopped = cluster.stoppedNodes();
    if (!stopped.isEmpty() && chaos.injects(Trouble.RESTARTED, 0.3)) {
      cluster.start(stopped.get(0));
    } else if (chaos.nextBoolean()) {
      victim(Trouble.REJOINED, StressMember::isOut).ifPresent(StressMember::join);
    }
  }

  /** Chooses a process for the fault, and counts the fault if there is one. */
  private Optional<StressMember> victim(Trouble fault, Predicate<StressMember> isEligible) {
    List<StressMember> eligible = cluster.running().stream().filter(isEligible).toList();
    if (eligible.isEmpty()) {
      return Optional.empty();
    }
    StressMember process = chaos.pick(eligible);
    chaos.count(fault);
    process.log(fault.toString());
    return Optional.of(process);
  }

  private void forAWhile(
      Trouble fault, Predicate<StressMember> isEligible, Consumer<StressMember> begin, Consumer<StressMember> end) {
    victim(fault, isEligible).ifPresent(process -> {
      begin.accept(process);
      ends.add(chaos.after(chaos.upTo(MAX_DURATION), () -> {
        process.log(fault + " ends");
        end.accept(process);
      }));
    });
  }
}
