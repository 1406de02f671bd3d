package dev.rollcall.example;

import dev.rollcall.ActorWorker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The worker of docs/actors.md, which repeats a step on its own thread. */
final class LoopWorker implements ActorWorker {
  private final Runnable checkpoint;
  private final CompletableFuture<Void> loop;
  private volatile boolean closed;

  LoopWorker(Runnable step, Runnable checkpoint) {
    this.checkpoint = checkpoint;
    this.loop = CompletableFuture.runAsync(() -> {
      while (!closed) {
        step.run();
      }
    }, task -> new Thread(task).start());
  }

  @Override
  public CompletionStage<?> completion() {
    return loop; // If a step throws, the actor is restarted.
  }

  @Override
  public void close(CloseReason reason) {
    closed = true;
    if (reason == CloseReason.HANDOVER) {
      loop.join();
      checkpoint.run();
    }
  }
}
