package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.awaitility.Awaitility;

/**
 * Records each callback as a line such as {@code joined n1}. As an actor factory, it records {@code activated a 1} when
 * a worker opens, and {@code deactivated a 1} when it closes. Detects an overlap of two membership callbacks, or of two
 * calls for one actor.
 */
public final class RecordingListener implements MembershipListener, ActorFactory {
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final List<MembershipChange> changes = new CopyOnWriteArrayList<>();
  private final List<String> threads = new CopyOnWriteArrayList<>();
  private final AtomicInteger inListener = new AtomicInteger();
  private final Map<ActorId, AtomicInteger> inActors = new ConcurrentHashMap<>();
  private volatile boolean concurrent;
  private volatile Consumer<String> onEvent = event -> {};
  private volatile MembershipListener next = MembershipListener.SILENT;

  /** Sets a hook that runs inside each recorded callback. */
  public void onEvent(Consumer<String> hook) {
    onEvent = hook;
  }

  /** Also forwards {@code joined} and {@code viewChanged} to the given listener. */
  public void forwardTo(MembershipListener listener) {
    next = listener;
  }

  public List<String> events() {
    return List.copyOf(events);
  }

  /** Returns the changes passed to {@link #changed}, which are not part of {@link #events}. */
  public List<MembershipChange> changes() {
    return List.copyOf(changes);
  }

  /** Returns the name of the calling thread for each event. */
  public List<String> threads() {
    return List.copyOf(threads);
  }

  public boolean hadOverlappingCallbacks() {
    return concurrent;
  }

  public void await(String event) {
    Awaitility.await(event + " is delivered").until(this::events, delivered -> delivered.contains(event));
  }

  public void clear() {
    events.clear();
    changes.clear();
  }

  private void record(String event, Object about) {
    record(event, about, inListener);
  }

  private void record(String event, Object about, AtomicInteger inside) {
    String line = (event + " " + about).strip();
    if (inside.getAndIncrement() > 0) {
      concurrent = true;
    }
    try {
      events.add(line);
      threads.add(Thread.currentThread().getName());
      onEvent.accept(line);
    } finally {
      inside.getAndDecrement();
    }
  }

  @Override
  public void joined(NodeId node, MembershipView view) {
    record("joined", node);
    next.joined(node, view);
  }

  @Override
  public void left(NodeId node, MembershipView view) {
    record("left", node);
  }

  @Override
  public void suspected(NodeId node) {
    record("suspected", node);
  }

  @Override
  public void failed(NodeId node, MembershipView view) {
    record("failed", node);
  }

  @Override
  public void viewChanged(MembershipView before, MembershipView after) {
    record("viewChanged", after.members());
    next.viewChanged(before, after);
  }

  @Override
  public void changed(MembershipChange change, MembershipView view) {
    changes.add(change);
  }

  @Override
  public void primaryElected(PrimaryInfo primary) {
    record("primaryElected", primary.node());
  }

  @Override
  public void primaryLost(PrimaryInfo former) {
    record("primaryLost", former.node());
  }

  @Override
  public void leaseLost() {
    record("leaseLost", "");
  }

  @Override
  public void leaseRegained() {
    record("leaseRegained", "");
  }

  @Override
  public void damaged(String key, String problem) {
    record("damaged", key);
  }

  @Override
  public void superseded() {
    record("superseded", "");
  }

  @Override
  public void evicted() {
    record("evicted", "");
  }

  @Override
  public void missed(int events) {
    record("missed", events);
  }

  @Override
  public AutoCloseable open(ActorId actor, Fence fence) {
    AtomicInteger inActor = inActors.computeIfAbsent(actor, _ -> new AtomicInteger());
    record("activated", actor + " " + fence.token(), inActor);
    return () -> record("deactivated", actor + " " + fence.token(), inActor);
  }
}
