package dev.rollcall.runtime.core;

import dev.rollcall.runtime.dispatch.Events;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A request of the application, and the futures that wait for it. Cancelling a future removes that future, but does not
 * withdraw the request. Not thread-safe.
 *
 * @param <T> the type of the result
 */
public final class Request<T> {
  private final String name;
  private final Events events;
  /** The callers' futures, in call order. Synchronized, because callers cancel on their own threads. */
  private final Set<CompletableFuture<T>> waiting = Collections.synchronizedSet(new LinkedHashSet<>());
  private boolean open;

  public Request(String name, Events events) {
    this.name = name;
    this.events = events;
  }

  public boolean isOpen() {
    return open;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // The set compares futures by identity, which is intended.
  public CompletableFuture<T> ask() {
    open = true;
    CompletableFuture<T> future = new CompletableFuture<>();
    waiting.add(future);
    future.whenComplete((value, failure) -> waiting.remove(future));
    return future;
  }

  /** Completes each future on the listener's executor, after the queued events. */
  public void end(Consumer<CompletableFuture<T>> completion) {
    open = false;
    List.copyOf(waiting).forEach(future -> events.then(name, () -> completion.accept(future)));
    waiting.clear();
  }
}
