package dev.rollcall.runtime.probe;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The clock, randomness and name resolver that probes use. All except the resolver are used by a single thread.
 *
 * @param clock a monotonic clock, in nanoseconds
 * @param jitter the source of jitter that spreads probes over time
 * @param nonces the source of nonces, which must be unpredictable to prevent replay attacks
 * @param names the host name resolver
 */
public record ProbeEnvironment(LongSupplier clock, RandomGenerator jitter, RandomGenerator nonces, Names names) {

  /** Resolves host names. Implementations must be thread-safe and may block. */
  @FunctionalInterface
  public interface Names {
    /**
     * Returns the address of the given host.
     *
     * @throws UnknownHostException if the name cannot be resolved
     */
    InetAddress lookUp(String host) throws UnknownHostException;
  }

  /** Returns an environment with the system's clock, random number generators and name resolver. */
  public static ProbeEnvironment real() {
    return new ProbeEnvironment(
        System::nanoTime, new SplittableRandom(), new SecureRandom(), InetAddress::getByName);
  }
}
