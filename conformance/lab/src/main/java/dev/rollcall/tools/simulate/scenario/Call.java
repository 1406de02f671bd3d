package dev.rollcall.tools.simulate.scenario;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** A scenario's call of the API, whose result may still be pending. Not thread-safe. */
final class Call<T> {
  private final ScriptedProcess caller;
  private final String text;
  private final CompletableFuture<T> future;
  private Throwable failure;

  Call(ScriptedProcess caller, String text, CompletableFuture<T> future) {
    this.caller = caller;
    this.text = caller + "'s " + text;
    this.future = future;
    future.whenComplete((value, thrown) -> {
      failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
      caller.run().log("  " + this.text + (thrown == null ? " succeeds" : " fails with " + failure));
    });
  }

  CompletableFuture<T> future() {
    return future;
  }

  Condition isDone() {
    return new Condition(text + " has completed", () -> future.isDone() || caller.hasCrashed());
  }

  Condition succeeds() {
    return new Condition(text + " has succeeded", this::hasSucceeded);
  }

  Condition returns(T value) {
    return new Condition(text + " has returned " + value, () -> hasSucceeded() && value.equals(future.join()))
        .showing("its result", () -> hasSucceeded() ? future.join() : "missing");
  }

  Condition fails(Class<? extends Exception> type) {
    return new Condition(text + " has failed with " + type.getSimpleName(), () -> type.isInstance(failure));
  }

  private boolean hasSucceeded() {
    return future.isDone() && !future.isCompletedExceptionally();
  }

  /** Cancels the future, and returns whether it was still pending. */
  boolean cancel() {
    caller.run().log("* " + text + " is cancelled");
    return future.cancel(false);
  }
}
