package dev.rollcall.protocol;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.Tags;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.SharedSettings;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The identity, configuration and dependencies that a process's actions use. Immutable; as thread-safe as its parts.
 *
 * @param self the configured node id of the process. TLA+: {@code NodeOf}
 * @param address where peers find the node; the protocol does not read it
 * @param tags the application's labels for the node
 * @param hosting which actors the node runs
 * @param clock monotonic nanoseconds, never compared with another process's clock
 * @param wallClock used for human-readable times, and to detect that the machine was suspended
 * @param tokens supplies globally unique receipt tokens
 * @param journal where the process records its actions; {@link Journal#OFF} for no journal
 * @param actorSteps notified of each attempted actor or election action
 */
public record NodeContext(
    NodeId self, String address, Tags tags, Hosting hosting, Keys keys, Store store, LongSupplier clock,
    InstantSource wallClock, Reachability reachability, MembershipConfig config, Supplier<UUID> tokens,
    Journal journal, ActorStepListener actorSteps) {

  /** Creates a context without an {@link ActorStepListener}. */
  public NodeContext(
      NodeId self, String address, Tags tags, Hosting hosting, Keys keys, Store store, LongSupplier clock,
      InstantSource wallClock, Reachability reachability, MembershipConfig config, Supplier<UUID> tokens,
      Journal journal) {
    this(self, address, tags, hosting, keys, store, clock, wallClock, reachability, config, tokens, journal,
        ActorStepListener.NONE);
  }

  /** Creates the context of a node that accepts all actors. */
  public NodeContext(
      NodeId self, String address, Tags tags, Keys keys, Store store, LongSupplier clock, InstantSource wallClock,
      Reachability reachability, MembershipConfig config, Supplier<UUID> tokens, Journal journal) {
    this(self, address, tags, Hosting.ANY, keys, store, clock, wallClock, reachability, config, tokens, journal);
  }

  public NodeContext(
      NodeId self, String address, Keys keys, Store store, LongSupplier clock, InstantSource wallClock,
      Reachability reachability, MembershipConfig config, Supplier<UUID> tokens, Journal journal) {
    this(self, address, Tags.NONE, keys, store, clock, wallClock, reachability, config, tokens, journal);
  }

  /**
   * Returns the tags of the node's record: those of the application, and one with the settings.
   *
   * @throws IllegalArgumentException if together they exceed {@link Tags#MAX_BYTES}
   */
  public Tags recordTags() {
    return hosting.in(SharedSettings.of(config).in(tags));
  }

  public ClockReading reading() {
    long nanos = clock.getAsLong();
    return new ClockReading(nanos, wallClock.millis());
  }

  /** Begins a transaction with the configured step timeout. */
  public Transaction begin() {
    return store.begin(config.stepTimeout());
  }

  /** Returns a copy for use with elections. Elections reuse the actor actions, but are stored under separate keys. */
  public NodeContext forElections() {
    return new NodeContext(
        self, address, tags, hosting, keys.elections(), store, clock, wallClock, reachability, config, tokens, journal,
        actorSteps);
  }

  public NodeContext withReachability(Reachability reachability) {
    return new NodeContext(
        self, address, tags, hosting, keys, store, clock, wallClock, reachability, config, tokens, journal, actorSteps);
  }

  public NodeContext withStore(Store other) {
    return new NodeContext(
        self, address, tags, hosting, keys, other, clock, wallClock, reachability, config, tokens, journal, actorSteps);
  }

  public NodeContext withActorSteps(ActorStepListener listener) {
    return new NodeContext(
        self, address, tags, hosting, keys, store, clock, wallClock, reachability, config, tokens, journal, listener);
  }
}
