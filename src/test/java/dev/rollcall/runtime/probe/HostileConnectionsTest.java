package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static dev.rollcall.runtime.probe.Members.awaitAnswer;
import static dev.rollcall.runtime.probe.Members.awaitRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.store.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that invalid connections are dropped without a reply while valid probes are still answered. */
@Tag("realtime")
class HostileConnectionsTest {
  private static final byte[] PROBE = probe();

  private final Members members = new Members();

  @AfterEach
  void endAll() {
    members.close();
  }

  private static byte[] probe() {
    Handshake a = Members.handshake(A, 1);
    return a.encode(a.request(B));
  }

  private void assertDropped(TcpProbes b, ProbeRefusal reason, byte[] sent) throws IOException {
    long before = b.counters().refused(reason);
    try (RawClient client = new RawClient(b)) {
      client.send(sent);
      assertThat(client.readAll()).isEmpty();
    }
    awaitRefused(b, reason, before + 1);
  }

  private static byte[] changed(int index, int value) {
    byte[] bytes = PROBE.clone();
    bytes[index] = (byte) value;
    return bytes;
  }

  private static byte[] withLength(int length) {
    byte[] bytes = PROBE.clone();
    ByteBuffer.wrap(bytes).putShort(6, (short) length);
    return bytes;
  }

  private static void assertAnswered(TcpProbes b) throws IOException {
    try (RawClient member = new RawClient(b)) {
      member.send(PROBE);
      assertThat(member.readAll()).hasSize(PROBE.length);
    }
  }

  @Test
  void a_valid_probe_is_answered() throws IOException {
    assertAnswered(members.joined(B, Members.longTimeouts()));
  }

  @Test
  void a_probe_sent_byte_by_byte_and_followed_by_a_half_close_is_answered() throws IOException {
    TcpProbes b = members.joined(B, Members.longTimeouts());
    try (RawClient member = new RawClient(b)) {
      for (byte part : PROBE) {
        member.send(new byte[] {part});
      }
      member.shutdownOutput();
      assertThat(member.readAll()).hasSize(PROBE.length);
    }
  }

  @Test
  void a_connection_with_an_invalid_header_is_dropped_before_the_frame_is_complete() throws IOException {
    TcpProbes b = members.joined(B, Members.longTimeouts());
    assertDropped(b, ProbeRefusal.NO_FRAME, "GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
    assertDropped(b, ProbeRefusal.OTHER_VERSION, Arrays.copyOf(changed(4, 2), 8));
    assertDropped(b, ProbeRefusal.TOO_LONG, Arrays.copyOf(withLength(FrameCodec.MAX_BYTES + 1), 8));
    assertDropped(b, ProbeRefusal.TOO_LONG, Arrays.copyOf(withLength(0xffff), 8));
    for (int length : new int[] {0, 8, 20, 39, 69}) {
      assertDropped(b, ProbeRefusal.MALFORMED, Arrays.copyOf(withLength(length), Math.max(8, length)));
    }
    assertAnswered(b);
  }

  @Test
  void a_frame_with_a_wrong_mac_is_dropped() throws IOException {
    TcpProbes b = members.joined(B, Members.longTimeouts());
    assertDropped(b, ProbeRefusal.WRONG_MAC, changed(PROBE.length - 1, PROBE[PROBE.length - 1] ^ 1));
    assertDropped(b, ProbeRefusal.WRONG_MAC, changed(5, 2));
    assertDropped(b, ProbeRefusal.WRONG_MAC, Arrays.copyOf(withLength(PROBE.length - 1), PROBE.length - 1));
    assertAnswered(b);
  }

  @Test
  void a_frame_with_trailing_bytes_is_dropped() throws IOException {
    TcpProbes b = members.joined(B, Members.longTimeouts());
    assertDropped(b, ProbeRefusal.MALFORMED, Arrays.copyOf(PROBE, PROBE.length + 1));
    assertDropped(b, ProbeRefusal.MALFORMED, Arrays.copyOf(PROBE, 1 << 16));
  }

  @Test
  void an_unsolicited_answer_is_dropped() throws Exception {
    TcpProbes b = members.joined(B, Members.longTimeouts());
    assertDropped(b, ProbeRefusal.MALFORMED, Members.handshake(B, 1).answer(PROBE));
  }

  @Test
  void a_connection_that_closes_in_the_middle_of_a_frame_is_counted_as_cut_off() throws IOException {
    TcpProbes b = members.joined(B, Members.longTimeouts());
    for (int length = 0; length < PROBE.length; length += 7) {
      try (RawClient client = new RawClient(b)) {
        client.send(Arrays.copyOf(PROBE, length));
        client.disconnect();
      }
    }
    awaitRefused(b, ProbeRefusal.CUT_OFF, (PROBE.length + 6) / 7);
  }

  @Test
  void a_client_that_sends_too_slowly_is_dropped() throws IOException {
    TcpProbes b = members.joined(B);
    try (RawClient nothing = new RawClient(b); RawClient half = new RawClient(b)) {
      half.send(Arrays.copyOf(PROBE, PROBE.length / 2));
      assertThat(nothing.readAll()).isEmpty();
      assertThat(half.readAll()).isEmpty();
    }
    awaitRefused(b, ProbeRefusal.TOO_SLOW, 2);
  }

  @Test
  void idle_connections_to_the_probe_port_cannot_block_the_probes_of_members() throws IOException {
    TcpProbes b = members.joined(B, Members.longTimeouts().withMaxConnections(4, 50));
    TcpProbes a = members.joined(A);
    List<RawClient> idle = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        idle.add(new RawClient(b));
      }
      a.probe(Map.of(B, b.address()));
      awaitAnswer(a, B, true);
      awaitRefused(b, ProbeRefusal.TOO_MANY, 17);
      assertThat(idle.get(0).readAll()).as("the oldest made room").isEmpty();
    } finally {
      for (RawClient client : idle) {
        client.close();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("dev.rollcall.store.Seeds#seeds")
  void random_garbage_is_counted_as_refused_and_never_answered(long seed) throws IOException {
    String run = Seeds.announce("garbage", seed);
    Random random = new Random(seed);
    TcpProbes b = members.joined(B, Members.settings().withTimes(Duration.ofSeconds(30), Duration.ofSeconds(10)));
    int clients = 300;
    for (int i = 0; i < clients; i++) {
      try (RawClient client = new RawClient(b)) {
        client.send(garbage(random));
        client.shutdownOutput();
        assertThat(client.readAll()).as("%s, stranger %d", run, i).isEmpty();
      }
    }
    await("all are counted, " + run).atMost(Members.LONG_TIMEOUT).until(() -> refusals(b) == clients);
    assertThat(b.counters().accepted()).as(run).isZero();
    assertAnswered(b);
  }

  private static long refusals(TcpProbes probes) {
    return Arrays.stream(ProbeRefusal.values()).mapToLong(r -> probes.counters().refused(r)).sum();
  }

  /** Returns random bytes, a probe with a flipped bit, a truncated probe, or random bytes after a valid frame start. */
  private static byte[] garbage(Random random) {
    byte[] noise = new byte[random.nextInt(1000)];
    random.nextBytes(noise);
    byte[] probe = PROBE.clone();
    switch (random.nextInt(4)) {
      case 0 :
        return noise;
      case 1 :
        probe[random.nextInt(probe.length)] ^= (byte) (1 << random.nextInt(8));
        return probe;
      case 2 :
        return Arrays.copyOf(probe, random.nextInt(probe.length));
      default :
        System.arraycopy(PROBE, 0, noise, 0, Math.min(6, noise.length));
        return noise;
    }
  }
}
