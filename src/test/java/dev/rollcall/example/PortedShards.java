package dev.rollcall.example;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The program of docs/CHANGELOG.md, whose methods for starting and stopping actors are called by a factory. */
final class PortedShards {
  private final Store store;
  /** The epoch of each running actor. Calls for different actors are concurrent. */
  private final Map<ActorId, Long> running = new ConcurrentHashMap<>();

  PortedShards(Store store) {
    this.store = store;
  }

  ClusterMember startMember(ClusterMember.Builder builder) {
    builder.actorFactory((actor, fence) -> {
      start(actor, fence); // The epoch is fence.token().
      return (ActorWorker) reason -> {
        stop(actor);
        if (reason == ActorWorker.CloseReason.HANDOVER) {
          checkpoint(actor, fence);
        }
      };
    });
    return builder.start();
  }

  Map<ActorId, Long> running() {
    return Map.copyOf(running);
  }

  static Bytes checkpointKey(ActorId actor) {
    return Bytes.utf8("checkpoint/" + actor);
  }

  private void start(ActorId actor, Fence fence) {
    running.put(actor, fence.token());
  }

  private void stop(ActorId actor) {
    running.remove(actor);
  }

  private void checkpoint(ActorId actor, Fence fence) {
    store.run(transaction -> {
      fence.check(transaction);
      transaction.set(checkpointKey(actor), Bytes.utf8("epoch " + fence.token()));
    });
  }
}
