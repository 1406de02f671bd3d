/**
 * What applications see of their members, and whether that keeps the promises of {@code OwnershipProperties.tla}. An
 * {@link dev.rollcall.tools.history.Application} uses one member and records events; the {@link
 * dev.rollcall.tools.history.HistoryChecker} judges them. Both work in virtual time and with real threads.
 */
package dev.rollcall.tools.history;
