package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeState;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Watches that fail, or fire for nothing, cost a member some time until it learns of a change, and no more. */
class UselessWatchesTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private CompletableFuture<Void> useless;
  private final List<CompletableFuture<?>> open = new ArrayList<>();
  private int begun;
  private final Fleet fleet =
      new Fleet(new MemoryStore(), Watchless::new, CONFIG, SETTINGS, Fleet.Listener.SILENT, 1);

  private void twoMembersJoin() {
    fleet.probeNobody();
    fleet.add().start();
    fleet.add().start();
    fleet.time().pass(MINUTE);
  }

  private int begunInAMinute() {
    begun = 0;
    fleet.time().pass(MINUTE);
    return begun;
  }

  /** Those that are open, too: an idle member sets no new ones. */
  private void allWatchesBecome(CompletableFuture<Void> watch) {
    useless = watch;
    watch.whenComplete((fired, failure) -> List.copyOf(open).forEach(told -> {
      if (failure == null) {
        told.complete(null);
      } else {
        told.completeExceptionally(failure);
      }
    }));
  }

  /** Two tasks of both members poll again and again, with pauses of half a poll interval on average. */
  private void itIsNotMuchBusierWith(CompletableFuture<Void> watch) {
    twoMembersJoin();
    int before = begunInAMinute();
    allWatchesBecome(watch);
    fleet.time().pass(MINUTE);
    int intervals = (int) MINUTE.dividedBy(SETTINGS.pollInterval());
    assertThat(begunInAMinute()).isBetween(before + 1, before + 2 * 2 * 3 * intervals);
  }

  @Test
  void watchesThatFailAtOnceAreAskedForAgainAfterAPause() {
    itIsNotMuchBusierWith(CompletableFuture.failedFuture(new StoreUnavailableException("too many watches")));
    assertThat(fleet.members()).allMatch(member -> member.driver().health().complaints().stream()
        .anyMatch(complaint -> complaint.code() == Complaint.Code.WATCH_FAILED
            && complaint.text().endsWith("too many watches")));
  }

  @Test
  void watchesThatFireForNothingAreAskedForAgainAfterAPause() {
    itIsNotMuchBusierWith(CompletableFuture.completedFuture(null));
    assertThat(fleet.members()).allMatch(member -> member.driver().health().isHealthy());
  }

  @Test
  void aMemberWhoseWatchesFailLearnsOfAChangeAndIsWellAgainWithThem() {
    twoMembersJoin();
    allWatchesBecome(CompletableFuture.failedFuture(new StoreUnavailableException("too many watches")));
    fleet.time().pass(MINUTE);
    FleetMember third = fleet.add();
    third.start();
    assertThat(fleet.passUntil(() -> third.driver().state() == NodeState.ACTIVE
        && fleet.members().stream().allMatch(member -> member.process().view().size() == 3), CONFIG.leaseDuration()))
        .isPresent();
    useless = null;
    fleet.time().pass(CONFIG.leaseDuration());
    assertThat(fleet.members()).allMatch(member -> member.driver().health().isHealthy());
  }

  private final class Watchless implements Store {
    private final Store store;

    Watchless(Store store) {
      this.store = store;
    }

    @Override
    public Transaction begin() {
      begun++;
      Transaction transaction = store.begin();
      return (Transaction) Proxy.newProxyInstance(
          Transaction.class.getClassLoader(), new Class<?>[] {Transaction.class}, (proxy, method, arguments) -> {
            if (useless != null && method.getName().equals("watch")) {
              return useless;
            }
            try {
              Object answer = method.invoke(transaction, arguments);
              if (answer instanceof CompletableFuture<?> watch) {
                open.add(watch);
              }
              return answer;
            } catch (InvocationTargetException e) {
              throw e.getCause();
            }
          });
    }

    @Override
    public void close() {}
  }
}
