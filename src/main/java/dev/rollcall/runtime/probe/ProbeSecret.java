package dev.rollcall.runtime.probe;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The shared secret with which the members of a cluster authenticate probes. Immutable; never printed.
 *
 * <p>Without the secret, an outsider cannot forge, modify or replay an answer, and its own probes get no response. But
 * it can read names and incarnations, delay and relay frames, replay a probe to learn that a process is running, or
 * crowd out real probes with a flood. Any member can answer for another, so change the secret if a machine is
 * compromised.
 */
public final class ProbeSecret {
  /** The key of members without a secret. It is public, so it only separates frames from random data. */
  static final ProbeSecret NONE =
      new ProbeSecret("rollcall: unauthenticated probes".getBytes(StandardCharsets.US_ASCII));

  private static final String ALGORITHM = "HmacSHA256";
  private static final int MIN_BYTES = 16;

  private final SecretKeySpec key;

  private ProbeSecret(byte[] bytes) {
    this.key = new SecretKeySpec(bytes, ALGORITHM);
  }

  /**
   * Creates a secret from a copy of the given bytes.
   *
   * @param bytes at least 16 random bytes; 32 are recommended
   * @throws IllegalArgumentException if there are fewer than 16 bytes
   */
  public static ProbeSecret of(byte[] bytes) {
    if (bytes.length < MIN_BYTES) {
      throw new IllegalArgumentException("a secret of " + bytes.length + " bytes could be guessed; it must have at "
          + "least " + MIN_BYTES + ", better 32, all of them random");
    }
    return new ProbeSecret(bytes);
  }

  /** Creates a MAC with this secret. Not thread-safe. */
  Mac newMac() {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ProbeSecret that && key.equals(that.key);
  }

  @Override
  public int hashCode() {
    return key.hashCode();
  }

  /** Returns a description that omits the secret. */
  @Override
  public String toString() {
    return "ProbeSecret";
  }
}
