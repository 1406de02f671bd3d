package dev.rollcall.protocol;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.Reachability;
import dev.rollcall.Tags;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The surroundings of a process that its actions use. Immutable; as thread-safe as its parts.
 *
 * @param self the configured node id of the process. TLA+: {@code NodeOf}
 * @param address where peers find the node; the protocol does not read it
 * @param tags what the application says about its node
 * @param hosting which actors the node takes
 * @param clock monotonic nanoseconds, never compared with another process's clock
 * @param wallClock for times that people read, and to notice a suspension of the machine
 * @param tokens returns a new token for each call, different from every token of any process
 * @param journal where the process records its actions; {@link Journal#OFF} for no journal
 * @param actorSteps receives each try of an action on actors or elections
 */
public record NodeContext(
    NodeId self, String address, Tags tags, Hosting hosting, Keys keys, Store store, LongSupplier clock,
    InstantSource wallClock, Reachability reachability, MembershipConfig config, Supplier<UUID> tokens,
    Journal journal, ActorStepListener actorSteps) {

  /** For a process that does not measure its steps. */
  public NodeContext(
      NodeId self, String address, Tags tags, Hosting hosting, Keys keys, Store store, LongSupplier clock,
      InstantSource wallClock, Reachability reachability, MembershipConfig config, Supplier<UUID> tokens,
      Journal journal) {
    this(self, address, tags, hosting, keys, store, clock, wallClock, reachability, config, tokens, journal,
        ActorStepListener.NONE);
  }

  /** For a node that takes any actors. */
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

  public ClockReading reading() {
    long nanos = clock.getAsLong();
    return new ClockReading(nanos, wallClock.millis());
  }

  /** Begins a transaction that may take as long as a step. */
  public Transaction begin() {
    return store.begin(config.stepTimeout());
  }

  /** Returns the same surroundings for actions on elections, which have keys of their own. */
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
