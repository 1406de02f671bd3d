/** Starts and stops child processes, among them the single-server stores on 127.0.0.1. */
@NullMarked
package dev.rollcall.comparison.server;

import org.jspecify.annotations.NullMarked;
