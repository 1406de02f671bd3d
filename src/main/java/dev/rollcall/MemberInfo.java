package dev.rollcall;

/**
 * A member of a cluster, as recorded in the store. Immutable.
 *
 * @param incarnation identifies the member's process; a later process of the same node has a higher incarnation
 * @param address the address at which peers can reach the node
 * @param tags the application-defined tags of the node
 */
public record MemberInfo(NodeId node, long incarnation, String address, Tags tags) {}
