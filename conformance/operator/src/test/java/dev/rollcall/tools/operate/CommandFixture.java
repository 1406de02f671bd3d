package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.Tags;
import dev.rollcall.migration.ActivateActor;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.DeactivateActor;
import dev.rollcall.migration.ForgetActors;
import dev.rollcall.migration.ReleaseActor;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.TakeOver;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Availability;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.cli.CommandEnvironment;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A fixture for commands: the cluster {@code orders} on an embedded store, a virtual clock and a scripted user. Time
 * advances while a command waits, and live nodes send a heartbeat every 0.3 leases.
 */
public final class CommandFixture implements CommandClock, Operator {
  public static final Keys KEYS = new Keys("orders");
  private static final Instant BEGIN = Instant.parse("2026-01-02T03:04:05Z");

  public final MemoryStore store = new MemoryStore();
  final List<FdbOptions> opened = new ArrayList<>();
  final List<String> questions = new ArrayList<>();
  public boolean interactive;
  public boolean peersAnswer = true;
  String answer;
  Runnable onPrompt = () -> {};
  public Journal journal = Journal.OFF;
  /** The settings, tags and address of the nodes that join from now on. */
  public MembershipConfig config = MembershipConfig.DEFAULT;
  Tags tags = Tags.of(Map.of("zone", "z1", "rack", "r7"));
  String addressPrefix = "host-of-";
  private final Map<String, ProcessState> processes = new HashMap<>();
  private final Map<String, MembershipConfig> configs = new HashMap<>();
  private final Set<String> alive = new HashSet<>();
  private final Map<String, Long> lastBeat = new HashMap<>();
  private final TreeMap<Long, Runnable> events = new TreeMap<>();
  private long nanos;
  private long interruptAt = Long.MAX_VALUE;

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public Instant now() {
    return BEGIN.plusNanos(nanos);
  }

  @Override
  public boolean pause(Duration time) {
    if (nanos >= interruptAt) {
      return false;
    }
    advance(time);
    return true;
  }

  public void advance(Duration time) {
    nanos += time.toNanos();
    while (!events.isEmpty() && events.firstKey() <= nanos) {
      events.pollFirstEntry().getValue().run();
    }
    alive.stream().sorted()
        .filter(node -> nanos - lastBeat.get(node) >= configs.get(node).leaseDuration().toNanos() * 3 / 10)
        .forEach(this::sendHeartbeat);
  }

  /** Interrupts the command after the given time, as Ctrl-C would. */
  void interruptAfter(Duration time) {
    interruptAt = nanos + time.toNanos();
  }

  public void after(Duration time, Runnable event) {
    events.put(nanos + time.toNanos(), event);
  }

  @Override
  public boolean isInteractive() {
    return interactive;
  }

  @Override
  public Optional<String> answer(String question) {
    questions.add(question);
    onPrompt.run();
    return Optional.ofNullable(answer);
  }

  /** Joins the nodes one by one. They then send heartbeats as time advances. */
  public void join(String... nodes) {
    for (String node : nodes) {
      beginJoin(node);
      if (processes.get(node).view().number() == 0) {
        perform(new NodeJoinComplete(), node, null);
      }
    }
  }

  void beginJoin(String node) {
    configs.put(node, config);
    processes.put(node, ProcessState.NEW);
    perform(new NodeJoin(), node, null);
    alive.add(node);
    lastBeat.put(node, nanos);
  }

  public void sendHeartbeat(String node) {
    perform(new SendHeartbeat(), node, null);
    lastBeat.put(node, nanos);
  }

  /** Stops the heartbeats of the nodes, as a crash or a partition would. */
  public void die(String... nodes) {
    alive.removeAll(List.of(nodes));
  }

  /** Makes the voter poll the other nodes' heartbeats for the given time. */
  public void watches(String voter, Duration time) {
    long end = nanos + time.toNanos();
    while (nanos <= end) {
      processes.put(voter, new Observer().poll(context(voter), processes.get(voter)));
      advance(Duration.ofSeconds(1));
    }
  }

  /** Starts a new process of a dead node, which waits out the old one's lease and marks it as failed. */
  void takesOverRecord(String node) {
    processes.put(node, ProcessState.NEW);
    watches(node, MembershipConfig.DEFAULT.failureTimeout());
    perform(new TakeOver(), node, null);
  }

  public void perform(ProtocolAction action, String node, String target) {
    StepOutcome outcome =
        action.perform(context(node), processes.get(node), target == null ? null : NodeId.of(target));
    assertThat(outcome).as("%s by %s", action.name(), node).isInstanceOf(StepOutcome.Performed.class);
    processes.put(node, outcome.process());
  }

  /** Activates the actors on the node. */
  public void hosts(String node, String... actors) {
    for (String actor : actors) {
      assertThat(new ActivateActor().perform(context(node), processes.get(node), ActorId.of(actor)))
          .isInstanceOf(ActorOutcome.Performed.class);
    }
  }

  /** Makes the node the leader of the elections. */
  public void leads(String node, String... elections) {
    for (String election : elections) {
      assertThat(new ActivateActor().perform(context(node).forElections(), processes.get(node), ActorId.of(election)))
          .isInstanceOf(ActorOutcome.Performed.class);
    }
  }

  /** Makes the node take over an election whose leader is gone. */
  public void takesOver(String node, String election) {
    assertThat(new TakeDueActor().perform(context(node).forElections(), processes.get(node), ActorId.of(election)))
        .isInstanceOf(ActorOutcome.Performed.class);
  }

  public void resigns(String node, String election, long term) {
    assertThat(new DeactivateActor().perform(
        context(node).forElections(), processes.get(node), ActorId.of(election), term))
        .isInstanceOf(ActorOutcome.Performed.class);
  }

  public void forgetsElection(String node, String election) {
    assertThat(new ForgetActors().perform(
        context(node).forElections(), processes.get(node), List.of(ActorId.of(election))))
        .isInstanceOf(ActorOutcome.Performed.class);
  }

  /** Activates the actors on the node and releases them, as if they had failed to start. */
  public void releases(String node, String... actors) {
    for (String actor : actors) {
      ActorId id = ActorId.of(actor);
      ActorOutcome activated = new ActivateActor().perform(context(node), processes.get(node), id);
      long epoch = ((ActorOutcome.Performed) activated).epoch(id);
      assertThat(new ReleaseActor().perform(context(node), processes.get(node), id, epoch))
          .isInstanceOf(ActorOutcome.Performed.class);
    }
  }

  /** Publishes the node's availability for hosting actors. */
  void setAvailability(String node, Availability.State state) {
    set(KEYS.availability(NodeId.of(node)), new Availability(processes.get(node).incarnation(), state, true).encode());
  }

  private NodeContext context(String node) {
    return new NodeContext(NodeId.of(node), addressPrefix + node, tags, KEYS, store, this::nanos, this::now,
        peer -> peersAnswer, configs.getOrDefault(node, config), UUID::randomUUID, journal);
  }

  Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }

  public void set(Bytes key, Bytes value) {
    try (Transaction transaction = store.begin()) {
      transaction.set(key, value);
      transaction.tryCommit();
    }
  }

  /** Returns a link whose {@code close()} leaves the store open, so several commands can use it. */
  public Store open(FdbOptions location) {
    opened.add(location);
    return new StoreLink(store);
  }

  public CommandRun run(String... arguments) {
    return run(this::open, arguments);
  }

  public CommandRun run(CommandEnvironment.StoreOpener stores, String... arguments) {
    return CommandRun.of(new CommandEnvironment(stores, this, this, handler -> {}, Map.of()), arguments);
  }
}
