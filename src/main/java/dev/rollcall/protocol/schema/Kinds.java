package dev.rollcall.protocol.schema;

import dev.rollcall.protocol.schema.EntryKind.Journaling;
import dev.rollcall.protocol.schema.KeyKind.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Declares every kind of store key; docs/formats.md shows them byte for byte.
 *
 * <p>Declare new membership data with {@code entry}: its accessors, its journal changes and the checks of
 * {@code doctor} follow from that. The other kinds are cached, indexed or updated atomically, so only their own
 * classes, such as {@link Registry} and {@link Placements}, may access them.
 *
 * <p>For example, this stores a set of marked nodes:
 *
 * <pre>{@code
 * public static final EntryKind<Flag> MARK = entry("mark", "marks", List.of(Part.NODE),
 *     Codec.FLAG, Journaling.JOURNALED, Repair.WRITE_EMPTY);
 *
 * Kinds.MARK.get(attempt.registry(), node);                  // in a guard
 * Kinds.MARK.put(attempt.registry(), Flag.SET, node);        // in an effect
 * reads.key(attempt.context().keys().key(Kinds.MARK, node)); // in declareReads
 * new Stored("marked", s -> s.nodesWhere(n -> s.get(Kinds.MARK, n).isPresent())); // in Projection
 * }</pre>
 */
public final class Kinds {
  private static final List<KeyKind> ALL = new ArrayList<>();
  private static final Map<String, List<KeyKind>> BY_NAME = new HashMap<>();

  private static final Set<Layer> MEMBERSHIP = Set.of(Layer.MEMBERSHIP);
  private static final Set<Layer> ACTORS = Set.of(Layer.ACTORS);
  private static final Set<Layer> ELECTIONS = Set.of(Layer.ELECTIONS);
  private static final Set<Layer> ACTORS_AND_ELECTIONS = Set.of(Layer.ACTORS, Layer.ELECTIONS);

  /** The version of the storage format. */
  public static final EntryKind<Long> FORMAT = entry("format", "format", List.of(),
      Codec.NUMBER, Journaling.NOT_JOURNALED,
      Repair.byHand("no process can start: write the format version that the members use"));

  /** The last incarnation that was assigned. */
  public static final EntryKind<Long> INCARNATION = entry("incarnation", "incarnation", List.of(),
      Codec.NUMBER, Journaling.NOT_JOURNALED, Repair.raise("an incarnation"));

  /** The token of the node's last action that is not repeatable. */
  public static final EntryKind<Receipt> RECEIPT = entry("receipt", "receipts", List.of(Part.NODE),
      new Codec<Receipt>(Receipt::encode, Receipt::decode), Journaling.NOT_JOURNALED, Repair.REMOVE);

  /** How often the node failed in a row. */
  public static final EntryKind<Failures> FAILURES = entry("failures", "failures", List.of(Part.NODE),
      new Codec<Failures>(Failures::encode, Failures::decode), Journaling.NOT_JOURNALED, Repair.REMOVE);

  /** The incarnation that was asked to leave. */
  public static final EntryKind<Long> EVICTION = entry("eviction", "evictions", List.of(Part.NODE),
      Codec.NUMBER, Journaling.NOT_JOURNALED, Repair.REMOVE);

  /** The node's latest incarnation that sends probes. */
  public static final EntryKind<Long> PROBER = entry("prober", "probers", List.of(Part.NODE),
      Codec.NUMBER, Journaling.NOT_JOURNALED, Repair.REMOVE);

  /** Whether the node takes actors now. */
  public static final EntryKind<Availability> AVAILABILITY = entry("availability", "availability", List.of(Part.NODE),
      new Codec<Availability>(Availability::encode, Availability::decode), Journaling.NOT_JOURNALED, Repair.REMOVE);

  /** The strategy with which the node rebalances its actors. */
  public static final EntryKind<StatedStrategy> STRATEGY = entry("strategy", "strategies", List.of(Part.NODE),
      new Codec<StatedStrategy>(StatedStrategy::encode, StatedStrategy::decode), Journaling.NOT_JOURNALED,
      Repair.REMOVE);

  /** How far the node has come in placing its required actors. */
  public static final EntryKind<RequiredProgress> REQUIRED = entry("required", "required", List.of(Part.NODE),
      new Codec<RequiredProgress>(RequiredProgress::encode, RequiredProgress::decode), Journaling.NOT_JOURNALED,
      Repair.REMOVE);

  /** The node's state, incarnation and address; absent if it is Left. */
  public static final KeyKind NODE = kind("node", "nodes", List.of(Part.NODE), MEMBERSHIP, NodeRecord::decode,
      Repair.byHand("stop all processes, remove the key and those under changes by hand, and start them again"));

  /** The node's incarnation and heartbeat counter. */
  public static final KeyKind HEARTBEAT = kind("heartbeat", "heartbeats", List.of(Part.NODE),
      MEMBERSHIP, Heartbeat::decode,
      Repair.byHand("every step of its node fails: write a heartbeat of the record's incarnation with a counter that "
          + "was never used"));

  /** By target and voter: the heartbeat that the voter saw unchanged. */
  public static final KeyKind SUSPICION = kind("suspicion", "suspicions", List.of(Part.NODE, Part.NODE),
      MEMBERSHIP, Suspicion::decode, Repair.REMOVE);

  /** The number of the current view. */
  public static final KeyKind VIEW_NUMBER = kind("view-number", "view_number", List.of(),
      MEMBERSHIP, StoredNumber::decode, Repair.raise("a view number"));

  /** The node that joined or left in this view. */
  public static final KeyKind CHANGE = kind("change", "changes", List.of(Part.VIEW_NUMBER),
      MEMBERSHIP, ChangeLog::decodeAsFirst, Repair.REMOVE);

  /** The term and its holder. */
  public static final KeyKind PRIMARY = kind("primary", "primary", List.of(),
      MEMBERSHIP, PrimaryRecord::decode, Repair.raise("a vacant primary with a term"));

  /** When a primary first found the data of a departed process; see {@link Departures}. */
  public static final KeyKind DEPARTURE = kind("departure", "departures", List.of(Part.NODE, Part.NUMBER),
      Set.of(Layer.MEMBERSHIP, Layer.ELECTIONS), Departures::decode, Repair.REMOVE);

  /** The epoch and the host of the actor. */
  public static final KeyKind PLACEMENT = kind("placement", "actors", List.of(Part.ACTOR),
      ACTORS_AND_ELECTIONS, PlacementRecord::decode,
      Repair.byHand(vacate("actor")).forElections(vacate("election")));

  /** Exists if the actor is placed at that process. */
  public static final KeyKind PLACED = kind("placed", "placed", List.of(Part.NODE, Part.INCARNATION, Part.ACTOR),
      ACTORS_AND_ELECTIONS, Flag::decode, Repair.WRITE_EMPTY);

  /** How many actors are placed at that process. */
  public static final KeyKind HOST = kind("host", "hosts", List.of(Part.NODE, Part.INCARNATION),
      ACTORS_AND_ELECTIONS, Placements::decodeCounter,
      Repair.byHand("no actor can be moved to that process: write the number of actors that are placed there")
          .forElections("only status reads it: write the number of elections that are placed there"));

  /** Exists if the actor was moved to that process, and not yet activated. */
  public static final KeyKind ARRIVAL = kind("arrival", "arrivals", List.of(Part.NODE, Part.INCARNATION, Part.ACTOR),
      ACTORS, Flag::decode, Repair.WRITE_EMPTY);

  /** How many actors were ever moved to the node. */
  public static final KeyKind ARRIVED = kind("arrived", "arrived", List.of(Part.NODE),
      ACTORS, Placements::decodeCounter, Repair.WRITE_ANY_NUMBER);

  /** Exists from when the actor was vacated until it may be forgotten. */
  public static final KeyKind VACATED = kind("vacated", "vacated", List.of(Part.TIME, Part.ACTOR),
      ACTORS_AND_ELECTIONS, Flag::decode, Repair.WRITE_EMPTY);

  /** No epoch of a forgotten actor is above it. */
  public static final KeyKind EPOCH_FLOOR = kind("epoch-floor", "epoch_floor", List.of(),
      ACTORS_AND_ELECTIONS, StoredNumber::decode,
      Repair.byHand("no actor without a placement can be activated: write a number higher than any epoch used so far")
          .forElections(
              "no election without a placement can have a leader: write a number higher than any epoch used so far"));

  /** How often a leader resigned. */
  public static final KeyKind VACANCIES = kind("vacancies", "vacancies", List.of(),
      ELECTIONS, Placements::decodeCounter,
      Repair.byHand("candidates read more often than necessary: write the sum of the counters of all groups"));

  /** How often a leader resigned, for one hash bucket of elections. */
  public static final KeyKind GROUP_VACANCIES = kind("group-vacancies", "vacancies", List.of(Part.GROUP),
      ELECTIONS, Placements::decodeCounter, Repair.byHand(
          "only changes of the value matter: write any number, and write the sum of all groups to vacancies"));

  /** A queue entry. */
  public static final KeyKind WAITER = kind("waiter", "waiters",
      List.of(Part.ACTOR, Part.STAMP, Part.NODE, Part.INCARNATION), ELECTIONS, Flag::decode, Repair.WRITE_EMPTY);

  /** A waiter's wake-up. */
  public static final KeyKind WAKEUP = kind("wakeup", "wakeups",
      List.of(Part.NODE, Part.INCARNATION, Part.STAMP, Part.ACTOR), ELECTIONS, Flag::decode, Repair.WRITE_EMPTY);

  /** How many wake-ups the node ever had. */
  public static final KeyKind WOKEN = kind("woken", "woken", List.of(Part.NODE),
      ELECTIONS, Placements::decodeCounter, Repair.WRITE_ANY_NUMBER);

  /** A journal event. The journal reader validates the versionstamp that ends the key. */
  public static final KeyKind JOURNAL = kind("journal", "journal", List.of(), MEMBERSHIP, JournalEvent::decode,
      Repair.byHand("journal readers stop at this event: skip it with --after until it expires"));

  private Kinds() {}

  /** Returns all kinds, in the order of their declaration. */
  public static List<KeyKind> all() {
    return List.copyOf(ALL);
  }

  /** Returns the kinds whose writes the journal records as {@link Change.OfEntry}. */
  public static List<EntryKind<?>> journaled() {
    List<EntryKind<?>> journaled = new ArrayList<>();
    for (KeyKind kind : ALL) {
      if (kind instanceof EntryKind<?> entry && entry.isJournaled()) {
        journaled.add(entry);
      }
    }
    return journaled;
  }

  /** Returns the kind of entry with this {@link KeyKind#name}, or null if this release has none. */
  public static @Nullable EntryKind<?> entryNamed(String name) {
    for (KeyKind kind : named(name)) {
      if (kind instanceof EntryKind<?> entry) {
        return entry;
      }
    }
    return null;
  }

  /** Returns the kinds whose keys begin with this tuple element. */
  static List<KeyKind> named(Object element) {
    return element instanceof String name ? BY_NAME.getOrDefault(name, List.of()) : List.of();
  }

  /**
   * Declares a kind with typed access.
   *
   * @param label what one entry is called
   * @param name begins the keys, and identifies the kind in the journal, so it must be unique and never change
   * @param parts one {@code Part.NODE} for each node in a key
   */
  private static <V> EntryKind<V> entry(
      String label, String name, List<Part> parts, Codec<V> codec, Journaling journaling, Repair repair) {
    EntryKind<V> kind = new EntryKind<>(ALL.size(), label, name, parts, codec, journaling, repair);
    register(kind);
    return kind;
  }

  private static KeyKind kind(
      String label, String name, List<Part> parts, Set<Layer> layers, Codec.Decoder<Object> decoder, Repair repair) {
    KeyKind kind = new KeyKind(ALL.size(), label, name, parts, layers, decoder, repair);
    register(kind);
    return kind;
  }

  private static void register(KeyKind kind) {
    ALL.add(kind);
    BY_NAME.computeIfAbsent(kind.name(), name -> new ArrayList<>()).add(kind);
  }

  private static String vacate(String placed) {
    return "stop the process that lists the " + placed + " under placed, and write a vacant placement with an epoch "
        + "higher than any used so far";
  }
}
