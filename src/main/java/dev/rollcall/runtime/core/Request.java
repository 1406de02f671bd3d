package dev.rollcall.runtime.core;

import dev.rollcall.runtime.dispatch.OrderedSet;
import dev.rollcall.runtime.dispatch.Reply;
import java.util.List;
import java.util.function.Consumer;

/**
 * A request of the application, and the callers that wait for it. Cancelling a future removes its caller, but does not
 * withdraw the request. Not thread-safe.
 *
 * @param <T> the type of the result
 */
public final class Request<T> {
  /** The callers' replies, in call order. Callers remove theirs when they cancel, on their own threads. */
  private final OrderedSet<Reply<T>> waiting = new OrderedSet<>();
  private boolean open;

  public boolean isOpen() {
    return open;
  }

  public void ask() {
    open = true;
  }

  /** Adds a caller, who receives the request's next result. */
  public void add(Reply<T> reply) {
    waiting.add(reply);
    reply.onAbandoned(() -> waiting.remove(reply));
  }

  /** Ends the request, and gives each caller its result. */
  public void end(Consumer<Reply<T>> result) {
    open = false;
    List<Reply<T>> replies = waiting.toList();
    replies.forEach(result);
    replies.forEach(waiting::remove);
  }
}
