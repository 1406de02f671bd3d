package dev.rollcall.runtime.probe;

import dev.rollcall.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;

/**
 * Converts frames to and from bytes; docs/formats.md shows the format. Any invalid input causes a {@link
 * FrameRefusedException}. Not thread-safe.
 */
final class FrameCodec {
  static final int MAGIC = 0x52435042; // "RCPB"
  static final int VERSION = 1;
  static final int HEADER_BYTES = Integer.BYTES + 2 + Short.BYTES;
  static final int MAC_BYTES = 32;
  static final int MAX_NAME_BYTES = 128;

  private static final int FIXED_BYTES = HEADER_BYTES + 3 * Long.BYTES + MAC_BYTES;

  /** The maximum frame size, reached when the cluster name and both node ids have the maximum length. */
  static final int MAX_BYTES = FIXED_BYTES + 3 * (1 + MAX_NAME_BYTES);

  private static final int MIN_BYTES = FIXED_BYTES + 3 * (1 + 1);

  private final Mac mac;

  FrameCodec(ProbeSecret secret) {
    this.mac = secret.newMac();
  }

  /**
   * Encodes and signs a frame. The cluster name and node ids are already validated, so the result never exceeds
   * {@link #MAX_BYTES}.
   */
  byte[] encode(ProbeFrame frame) {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
    bytes.putInt(MAGIC).put((byte) VERSION).put((byte) frame.kind().code()).putShort((short) 0);
    bytes.putLong(frame.nonce().high()).putLong(frame.nonce().low()).putLong(frame.incarnation());
    putName(bytes, frame.cluster());
    putName(bytes, frame.from().value());
    putName(bytes, frame.to().value());
    int length = bytes.position() + MAC_BYTES;
    bytes.putShort(HEADER_BYTES - Short.BYTES, (short) length);
    bytes.put(macOf(bytes.array(), bytes.position()));
    return Arrays.copyOf(bytes.array(), length);
  }

  private static void putName(ByteBuffer bytes, String name) {
    byte[] ascii = name.getBytes(StandardCharsets.US_ASCII);
    bytes.put((byte) ascii.length).put(ascii);
  }

  /** Validates the frame header at index 0 of the buffer, and returns the frame length that it declares. */
  static int lengthOf(ByteBuffer bytes) throws FrameRefusedException {
    FrameRefusedException.unless(bytes.getInt(0) == MAGIC, ProbeRefusal.NO_FRAME);
    FrameRefusedException.unless(bytes.get(Integer.BYTES) == VERSION, ProbeRefusal.OTHER_VERSION);
    int length = Short.toUnsignedInt(bytes.getShort(HEADER_BYTES - Short.BYTES));
    FrameRefusedException.unless(length <= MAX_BYTES, ProbeRefusal.TOO_LONG);
    FrameRefusedException.unless(length >= MIN_BYTES, ProbeRefusal.MALFORMED);
    return length;
  }

  /** Decodes a frame of exactly {@link #lengthOf} bytes. The MAC is verified before any field is parsed. */
  ProbeFrame decode(byte[] bytes) throws FrameRefusedException {
    int signed = bytes.length - MAC_BYTES;
    byte[] claimed = Arrays.copyOfRange(bytes, signed, bytes.length);
    FrameRefusedException.unless(MessageDigest.isEqual(macOf(bytes, signed), claimed), ProbeRefusal.WRONG_MAC);
    ByteBuffer fields = ByteBuffer.wrap(bytes, 0, signed).position(Integer.BYTES + 1);
    ProbeFrame.Kind kind = kind(fields.get());
    fields.position(HEADER_BYTES);
    ProbeFrame.Nonce nonce = new ProbeFrame.Nonce(fields.getLong(), fields.getLong());
    long incarnation = fields.getLong();
    NodeId cluster = name(fields);
    NodeId from = name(fields);
    NodeId to = name(fields);
    FrameRefusedException.unless(!fields.hasRemaining() && incarnation >= 0, ProbeRefusal.MALFORMED);
    return new ProbeFrame(kind, nonce, incarnation, cluster.value(), from, to);
  }

  private static ProbeFrame.Kind kind(int code) throws FrameRefusedException {
    return Arrays.stream(ProbeFrame.Kind.values()).filter(kind -> kind.code() == code).findFirst()
        .orElseThrow(() -> new FrameRefusedException(ProbeRefusal.MALFORMED));
  }

  /** Reads a node id or a cluster name; both have the same syntax. */
  private static NodeId name(ByteBuffer fields) throws FrameRefusedException {
    FrameRefusedException.unless(fields.hasRemaining(), ProbeRefusal.MALFORMED);
    int length = Byte.toUnsignedInt(fields.get());
    FrameRefusedException.unless(length <= fields.remaining(), ProbeRefusal.MALFORMED);
    byte[] ascii = new byte[length];
    fields.get(ascii);
    try {
      return NodeId.of(new String(ascii, StandardCharsets.ISO_8859_1));
    } catch (IllegalArgumentException e) {
      throw new FrameRefusedException(ProbeRefusal.MALFORMED);
    }
  }

  private byte[] macOf(byte[] bytes, int length) {
    mac.update(bytes, 0, length);
    return mac.doFinal();
  }

  /** Reassembles one frame from partial socket reads, in a fixed-size buffer. Not thread-safe. */
  static final class Buffer {
    /** The buffer exceeds the maximum frame size by one byte, so that trailing data is detected. */
    private final ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES + 1);

    /** Reads the available bytes from the channel, and returns the frame once it is complete. */
    Optional<byte[]> read(ReadableByteChannel channel) throws IOException, FrameRefusedException {
      int count = channel.read(bytes);
      if (bytes.position() >= HEADER_BYTES) {
        int length = lengthOf(bytes);
        FrameRefusedException.unless(bytes.position() <= length, ProbeRefusal.MALFORMED);
        if (bytes.position() == length) {
          return Optional.of(Arrays.copyOf(bytes.array(), length));
        }
      }
      FrameRefusedException.unless(count >= 0, ProbeRefusal.CUT_OFF);
      return Optional.empty();
    }
  }
}
