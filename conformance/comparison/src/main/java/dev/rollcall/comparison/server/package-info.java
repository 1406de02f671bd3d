/**
 * Starts and stops child processes, including the FoundationDB, etcd and ZooKeeper servers on 127.0.0.1. Start with
 * {@code Server}.
 */
@NullMarked
package dev.rollcall.comparison.server;

import org.jspecify.annotations.NullMarked;
