package dev.rollcall;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The members of the cluster at one point in its history. Views are totally ordered by number, and two views with the
 * same number have the same members. Immutable.
 *
 * <p>TLA+: {@code membershipView} and {@code viewNum} of a process.
 *
 * @param number the position in the history; 0 only for {@link #NONE}
 * @param members the nodes whose record is Active or Leaving
 */
public record MembershipView(long number, SortedSet<NodeId> members) {
  /** The view of a process that is not a member. */
  public static final MembershipView NONE = new MembershipView(0, NodeSet.EMPTY);

  /**
   * @throws IllegalArgumentException if the number is negative, or 0 with members
   */
  public MembershipView {
    if (number < 0 || number == 0 && !members.isEmpty()) {
      throw new IllegalArgumentException("a view cannot have number " + number + " with members " + members);
    }
    members = NodeSet.of(members);
  }

  public MembershipView(long number, Collection<NodeId> members) {
    this(number, NodeSet.of(members));
  }

  /**
   * Creates a view that also records the incarnations of its members, for {@link #restartedSince}. Incarnations do not
   * affect equality.
   *
   * @param incarnation maps each member to a number that distinguishes the processes of that node
   */
  public MembershipView(long number, Collection<NodeId> members, ToLongFunction<NodeId> incarnation) {
    this(number, NodeSet.of(members, incarnation));
  }

  public boolean contains(NodeId node) {
    return members.contains(node);
  }

  public int size() {
    return members.size();
  }

  /** Returns whether this view is later in the history than the other. */
  public boolean isNewerThan(MembershipView other) {
    return number > other.number;
  }

  /** Returns the members of this view that are not in the other. Takes linear time. */
  public SortedSet<NodeId> membersWithout(MembershipView other) {
    return NodeSet.of(members).without(NodeSet.of(other.members));
  }

  /**
   * Returns the nodes that are in both views with different incarnations, because they left or failed and then
   * rejoined. The result is empty if either view has no incarnations; views obtained from a member always have them.
   * Takes linear time.
   */
  public SortedSet<NodeId> restartedSince(MembershipView before) {
    return NodeSet.of(members).restartedSince(NodeSet.of(before.members));
  }

  /**
   * Returns the incarnation of a member's process, or 0 if the node is not a member or this view has no incarnations.
   * Views obtained from a member always have them.
   */
  public long incarnation(NodeId node) {
    return NodeSet.of(members).incarnation(node);
  }

  /**
   * Returns the view that results from applying the given consecutive changes to this view. Takes linear time.
   *
   * @throws IllegalArgumentException if a change is missing, or out of order
   */
  public MembershipView after(List<MembershipChange> changes) {
    long last = number;
    SortedMap<NodeId, Long> incarnations = new TreeMap<>();
    for (MembershipChange change : changes) {
      if (change.viewNumber() != last + 1) {
        throw new IllegalArgumentException(change + " does not follow view " + last);
      }
      last = change.viewNumber();
      incarnations.put(change.node(), change.kind() == MembershipChange.Kind.JOINED ? change.incarnation() : 0);
    }
    return changes.isEmpty() ? this : new MembershipView(last, NodeSet.of(members).with(incarnations));
  }
}
