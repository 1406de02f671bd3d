/**
 * For the tests of an application: {@link dev.rollcall.testkit.TestCluster} runs real members on the embedded store and
 * injects faults. It needs no test framework, and starts no threads besides those of its members and observers.
 */
@NullMarked
package dev.rollcall.testkit;

import org.jspecify.annotations.NullMarked;
