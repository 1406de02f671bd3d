/**
 * Maps {@code ActorMigration.tla} and {@code Elections.tla} to the implementation, by extending the membership mapping.
 * Start with {@code MigrationSystem}.
 */
package dev.rollcall.tools.migration;
