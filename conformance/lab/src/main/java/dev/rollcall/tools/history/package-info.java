/**
 * Checks what applications observe against the guarantees of {@code OwnershipProperties.tla}, in virtual time or with
 * real threads. Start with {@link dev.rollcall.tools.history.Application}, which records one member's calls and
 * callbacks, and {@link dev.rollcall.tools.history.HistoryChecker}, which checks them.
 */
package dev.rollcall.tools.history;
