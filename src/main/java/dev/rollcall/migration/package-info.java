/**
 * Actor placement, activation and migration. Each actor runs on at most one process at a time. There is one class for
 * each actor action of the TLA+ module ActorMigration, with the same name. An action is one store transaction, and
 * never starts a thread, waits or retries. Start reading at {@link dev.rollcall.migration.ActivateActor} and
 * {@link dev.rollcall.migration.MigrateActors}.
 *
 * <p>A node's failure does not change its actors' placements. An actor is <em>due</em> for migration while its host
 * does not own an Active record. Methods throw the same exceptions as in {@link dev.rollcall.protocol}.
 */
@NullMarked
package dev.rollcall.migration;

import org.jspecify.annotations.NullMarked;
