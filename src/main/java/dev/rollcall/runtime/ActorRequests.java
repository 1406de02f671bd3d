package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Entry.Claim;
import dev.rollcall.runtime.ownership.Entry.Ending;
import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.Situation.Phase;
import dev.rollcall.runtime.ownership.Table;
import dev.rollcall.runtime.ownership.Transition;
import dev.rollcall.store.OutcomeUnknownException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The application's requests for actors. Those for one actor are given to the machine one at a time, in the order of the
 * calls, so the last one wins. Its methods must be called in a change of the owner.
 */
final class ActorRequests {
  private final MemberContext member;
  private final Owner owner;
  private final Table table;
  /** The first request of each queue is the current one. */
  private final Map<ActorId, Deque<Request<?>>> queues = new HashMap<>();
  /** Whether {@link #advance} is under way; a step that it takes calls it again. */
  private boolean isAdvancing;
  /** Whether the change is made by a worker, which may then run the dependent stages of a future itself. */
  private boolean isOnWorker;

  ActorRequests(MemberContext member, Table table) {
    this.member = member;
    this.owner = member.owner;
    this.table = table;
  }

  private abstract class Request<T> {
    final ActorId actor;
    /** Null once it is complete, so that a request that still waits keeps nothing of its caller. */
    volatile @Nullable CompletableFuture<T> answer;
    boolean isBegun;

    Request(ActorId actor, CompletableFuture<T> answer) {
      this.actor = actor;
      this.answer = answer;
      answer.whenComplete((value, failure) -> this.answer = null);
    }

    /** Begins, unless it has to wait for a change of the entry. Sets {@link #isBegun} or ends the request otherwise. */
    abstract void begin();

    /** Returns the value of the future when the machine has granted the request. */
    abstract @Nullable T granted(Table.@Nullable Result cause);

    Refusal reason(Table.@Nullable Result cause) {
      return cause != null && cause.outcome() instanceof ActorOutcome.Refused refused ? refused.reason()
          : table.situation().phase() == Phase.ACTIVE ? Refusal.NOT_PLACED_HERE : Refusal.NOT_IN_THIS_STATE;
    }

    final void answer(Machine.Effect verdict, Table.@Nullable Result cause) {
      if (verdict == Machine.Effect.GRANT) {
        T value = granted(cause);
        end(open -> open.complete(value));
      } else if (cause != null && cause.thrown() != null) {
        fail(cause.thrown());
      } else if (verdict == Machine.Effect.REFUSE) {
        fail(new ActorRefusedException(actor, reason(cause)));
      } else {
        fail(new OutcomeUnknownException("it is not known yet whether the request for actor " + actor + " was applied"));
      }
    }

    final void fail(Throwable failure) {
      end(open -> open.completeExceptionally(failure));
    }

    /** The futures of a closed member are cancelled later, once its listeners have heard the end. */
    final void end(Consumer<CompletableFuture<T>> completion) {
      dequeue();
      CompletableFuture<T> open = answer;
      if (open != null && table.situation().phase() != Phase.CLOSED) {
        Runnable complete = () -> completion.accept(open);
        owner.last(isOnWorker ? complete : () -> member.workers.add(complete));
      }
    }

    final void dequeue() {
      queues.computeIfPresent(actor, (any, queue) -> queue.remove(this) && queue.isEmpty() ? null : queue);
    }
  }

  private final class Activation extends Request<Long> {
    Activation(ActorId actor, CompletableFuture<Long> answer) {
      super(actor, answer);
    }

    @Override
    void begin() {
      if (answer == null) {
        dequeue();
      } else {
        isBegun = true;
        table.request(actor, Transition.ACTIVATE);
      }
    }

    @Override
    Long granted(Table.@Nullable Result cause) {
      return table.entry(actor).held();
    }

    @Override
    Refusal reason(Table.@Nullable Result cause) {
      Claim claim = table.entry(actor).claim();
      return table.situation().phase() != Phase.ACTIVE ? Refusal.NOT_IN_THIS_STATE
          : claim == Claim.HELD ? Refusal.NO_LIVE_LEASE
              : claim == Claim.RELEASING ? Refusal.CONFLICT : super.reason(cause);
    }
  }

  void activate(ActorId actor, CompletableFuture<Long> answer) {
    add(new Activation(actor, answer));
  }

  /** Returns whether the current request is an activation that its caller has cancelled. */
  boolean isCancelled(ActorId actor) {
    return current(actor) instanceof Activation activation && activation.answer == null;
  }

  void deactivate(ActorId actor, CompletableFuture<Void> answer) {
    add(new Request<>(actor, answer) {
      @Override
      void begin() {
        isBegun = true;
        table.request(actor, Transition.DEACTIVATE);
      }

      @Override
      @Nullable
      Void granted(Table.@Nullable Result cause) {
        return null;
      }
    });
  }

  /** @param aim is called right before the machine is asked, to record the target */
  void move(ActorId actor, NodeId target, CompletableFuture<Placement> answer, Runnable aim) {
    add(new Request<>(actor, answer) {
      /** The target is checked first, because an actor that cannot move must run on. */
      @Override
      void begin() {
        isBegun = true;
        owner.later(() -> member.workers.add(() -> {
          Optional<Throwable> obstacle = obstacle(actor, target);
          onWorker(() -> {
            obstacle.ifPresentOrElse(this::fail, this::ask);
            advance(actor);
          });
        }));
      }

      private void ask() {
        if (Machine.step(table.situation(), table.entry(actor), Transition.MOVE, 0).isPresent()) {
          aim.run();
          table.request(actor, Transition.MOVE);
        } else {
          fail(new ActorRefusedException(actor, Refusal.NOT_PLACED_HERE));
        }
      }

      @Override
      Placement granted(Table.@Nullable Result cause) {
        return ((ActorOutcome.Performed) Objects.requireNonNull(cause).outcome()).placement(actor);
      }
    });
  }

  /** Returns why the actor cannot move to this node. Not in a change: it waits for the store. */
  private Optional<Throwable> obstacle(ActorId actor, NodeId target) {
    try {
      if (!target.equals(member.self) && !member.directory.loads(List.of(target), member.damage::found).isEmpty()) {
        return Optional.empty();
      }
      boolean runs = table.held(actor).isPresent();
      return Optional.of(new ActorRefusedException(actor, runs ? Refusal.TARGET_NOT_ACTIVE : Refusal.NOT_PLACED_HERE));
    } catch (Throwable e) {
      return Optional.of(e);
    }
  }

  /** Runs a task after the earlier requests for the actor, and after a first try to give it up if that is due. */
  void afterOthers(ActorId actor, Runnable task) {
    add(new Request<Void>(actor, new CompletableFuture<>()) {
      @Override
      void begin() {
        Entry entry = table.entry(actor);
        if (entry.ending() == Ending.NONE || entry.isPaused()) {
          dequeue();
          owner.later(task);
        }
      }

      @Override
      @Nullable
      Void granted(Table.@Nullable Result cause) {
        throw new IllegalStateException("the machine was not asked about " + actor);
      }
    });
  }

  private void add(Request<?> request) {
    queues.computeIfAbsent(request.actor, any -> new ArrayDeque<>(1)).add(request);
    advance(request.actor);
  }

  private @Nullable Request<?> current(ActorId actor) {
    Deque<Request<?>> queue = queues.get(actor);
    return queue == null ? null : queue.peek();
  }

  void answer(ActorId actor, Machine.Effect verdict, Table.@Nullable Result cause) {
    Objects.requireNonNull(current(actor), "no request").answer(verdict, cause);
  }

  /** Begins the next requests for the actor, until one has to wait. */
  void advance(ActorId actor) {
    if (isAdvancing) {
      return;
    }
    isAdvancing = true;
    try {
      Request<?> tried = null;
      for (Request<?> next = current(actor); next != null && next != tried && !next.isBegun; next = current(actor)) {
        tried = next;
        next.begin();
      }
    } finally {
      isAdvancing = false;
    }
  }

  /** Makes a change on a worker. Not in a change. */
  void onWorker(Runnable change) {
    owner.change(() -> {
      isOnWorker = true;
      try {
        change.run();
      } finally {
        isOnWorker = false;
      }
    });
  }
}
