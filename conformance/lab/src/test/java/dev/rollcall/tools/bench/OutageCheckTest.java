package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.Actors;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OutageCheckTest {
  private final StoreLink link = new StoreLink(new MemoryStore());

  private final Store withoutRetries = new ForwardingStore(link) {
    @Override
    public <T> T call(Function<Transaction, T> work) {
      try (Transaction transaction = begin()) {
        return work.apply(transaction);
      }
    }
  };

  @Test
  void a_failed_request_is_blamed_on_the_store_only_during_an_outage() {
    RuntimeException refusal = new IllegalStateException("refused");
    try (ActorHosts hosts = new ActorHosts(withoutRetries, TestMembers.LONG_LEASE, 1, phase -> {})) {
      assertThatThrownBy(() -> hosts.await(CompletableFuture.failedFuture(refusal))).hasCause(refusal);
      link.cutOff();
      assertThatThrownBy(() -> hosts.await(CompletableFuture.failedFuture(refusal)))
          .isInstanceOf(StoreUnavailableException.class);
    }
  }

  @Test
  void an_outage_ends_every_wait_for_actor_hosts() {
    try (ActorHosts hosts = new ActorHosts(withoutRetries, TestMembers.LONG_LEASE, 1, phase -> {})) {
      hosts.start(NodeId.of("n1"));
      link.cutOff();
      for (Runnable wait : List.<Runnable>of(() -> hosts.requestAll(Actors::activate),
          () -> hosts.measure("start", () -> {}), () -> hosts.restart(hosts.nodes()),
          () -> hosts.start(NodeId.of("n2")))) {
        assertThatThrownBy(wait::run).isInstanceOf(StoreUnavailableException.class)
            .hasMessageStartingWith("the measurement was abandoned");
      }
    }
  }
}
