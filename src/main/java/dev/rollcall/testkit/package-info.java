/**
 * A test kit for applications. {@link dev.rollcall.testkit.TestCluster} runs real members on the embedded store and
 * injects faults. It needs no test framework. Only its members and observers start threads.
 */
@NullMarked
package dev.rollcall.testkit;

import org.jspecify.annotations.NullMarked;
