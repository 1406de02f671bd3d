/**
 * Cluster membership, leader election, actor placement and locks on FoundationDB, implemented from a model-checked TLA+
 * specification.
 *
 * <p>Start with {@link dev.rollcall.ClusterMember} to join a cluster, or with {@link dev.rollcall.ClusterObserver} to
 * track one without joining. Both need a {@link dev.rollcall.store.Store}. The package {@code dev.rollcall.status}
 * reads the state of a cluster for operators, and {@code dev.rollcall.testkit} runs in-memory clusters in tests.
 */
@NullMarked
package dev.rollcall;

import org.jspecify.annotations.NullMarked;
