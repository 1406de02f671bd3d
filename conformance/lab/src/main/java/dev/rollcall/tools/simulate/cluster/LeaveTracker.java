package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.NodeState;
import dev.rollcall.store.Store;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.MembershipRequests;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Follows the latest {@code leave()} of one process, and decides whether it was cancelled. Only an
 * {@link ActionRequest} can cancel a leave, so a member cannot excuse itself by failing the future. Not thread-safe.
 */
final class LeaveTracker {
  private final SimulatedProcess process;
  private final MembershipRequests requests;
  private Optional<Application> caller = Optional.empty();
  /** The future of the latest leave, or null. */
  private CompletableFuture<Void> latest;
  /** The future of the latest leave that was cancelled, or null. */
  private CompletableFuture<Void> cancelled;
  private boolean hasRequest;
  private boolean wasLeaving;

  LeaveTracker(SimulatedProcess process, MembershipRequests requests) {
    this.process = process;
    this.requests = requests;
  }

  /** Returns the store for the member. It samples before each transaction, and so between any two steps. */
  Store observe(Store connection) {
    return new ForwardingStore(connection) {
      @Override
      protected void beforeBegin() {
        sample();
      }
    };
  }

  void onRequest() {
    hasRequest = true;
  }

  void onLeave(CompletableFuture<Void> leave, Optional<Application> application) {
    latest = leave;
    caller = application;
    wasLeaving = false;
    leave.whenComplete((_, failure) -> {
      if (failure != null && leave == latest && mayBeCancelled()) {
        cancelled = leave;
        requests.leaveCancelled();
        application.ifPresent(Application::leaveCancelled);
      }
    });
  }

  /**
   * Notices when a Leaving node is Active again, at once or by way of Joining. The future may fail much later, behind a
   * hanging drain hook.
   */
  void sample() {
    if (caller.isPresent() && !latest.isDone() && mayBeCancelled()) {
      NodeState stored = process.storedState();
      if (wasLeaving && stored == NodeState.ACTIVE) {
        caller.get().activeAgain();
      }
      wasLeaving = stored == NodeState.LEAVING || (wasLeaving && stored == NodeState.JOINING);
    }
  }

  boolean isCancelled(CompletableFuture<Void> leave) {
    return leave == cancelled;
  }

  /** The future also fails if the member is closed or killed, which does not make it a member again. */
  private boolean mayBeCancelled() {
    return hasRequest && !process.isAskedToClose() && !process.isEnded();
  }
}
