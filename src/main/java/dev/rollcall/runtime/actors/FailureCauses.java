package dev.rollcall.runtime.actors;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.rollcall.ActorId;
import dev.rollcall.concurrent.Mutex;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers why actors have failed on this member, until they start here again. It keeps text, because an exception may
 * refer to much of the application's memory. Thread-safe.
 */
final class FailureCauses {
  /** Beyond this number of actors, the oldest failure is forgotten. */
  static final int CAPACITY = 1_000;

  private final Mutex mutex = new Mutex();
  @GuardedBy("mutex")
  private final Map<ActorId, String> causes = new LinkedHashMap<>();

  void remember(ActorId actor, String cause) {
    mutex.lock();
    try {
      causes.remove(actor);
      causes.put(actor, cause);
      if (causes.size() > CAPACITY) {
        causes.remove(causes.keySet().iterator().next());
      }
    } finally {
      mutex.unlock();
    }
  }

  void forget(ActorId actor) {
    mutex.lock();
    try {
      causes.remove(actor);
    } finally {
      mutex.unlock();
    }
  }

  Optional<String> of(ActorId actor) {
    mutex.lock();
    try {
      return Optional.ofNullable(causes.get(actor));
    } finally {
      mutex.unlock();
    }
  }
}
