/**
 * Operator tools: check all stored data of a cluster, remove unneeded entries, evict a live node, and remove a dead
 * one. Members do not use this package, and it starts no threads.
 */
@NullMarked
package dev.rollcall.doctor;

import org.jspecify.annotations.NullMarked;
