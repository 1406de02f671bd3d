/** Maps {@code HeartbeatLease.tla} to leases and monitoring on simulated clocks. Start with {@code TimingSystem}. */
package dev.rollcall.tools.timing;
