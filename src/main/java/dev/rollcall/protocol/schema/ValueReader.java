package dev.rollcall.protocol.schema;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.Tags;
import dev.rollcall.store.Bytes;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Decodes the fields of a stored value, and throws a descriptive exception if it is malformed. Not thread-safe. */
final class ValueReader {
  private final Bytes key;
  private final Bytes value;
  private final int version;
  private int position;

  /**
   * @param oldest the first known version
   * @param newest the last known version
   * @throws DamagedValueException if the value has no version or an unknown one
   */
  ValueReader(Bytes key, Bytes value, int oldest, int newest) {
    this.key = key;
    this.value = value;
    this.version = readByte();
    if (version < oldest || version > newest) {
      throw Damage.of(key, "has encoding version " + version + ", but this release knows " + oldest
          + (newest > oldest ? " to " + newest : ""));
    }
  }

  /**
   * Reads a whole value.
   *
   * @param fields reads the fields after the version
   * @throws DamagedValueException if the value has another version, or more or fewer bytes than its fields
   */
  static <T> T read(Bytes key, Bytes value, int version, Function<ValueReader, T> fields) {
    ValueReader reader = new ValueReader(key, value, version, version);
    T read = fields.apply(reader);
    reader.end();
    return read;
  }

  int version() {
    return version;
  }

  int readByte() {
    require(1);
    return value.get(position++) & 0xff;
  }

  boolean readFlag() {
    int flag = readByte();
    if (flag > 1) {
      throw Damage.of(key, "byte " + (position - 1) + " is " + flag + ", but must be 0 or 1");
    }
    return flag == 1;
  }

  long readLong() {
    require(Long.BYTES);
    long result = value.bigEndianLong(position);
    position += Long.BYTES;
    return result;
  }

  /**
   * Reads a number with a lower limit.
   *
   * @param field the name of the number in an error message, for example "its term"
   */
  long readNumber(String field, long min) {
    long number = readLong();
    if (number < min) {
      throw Damage.outOfRange(key, field, number, min);
    }
    return number;
  }

  /** Returns this value's key, for use in error messages. */
  Bytes key() {
    return key;
  }

  /** Reads a length-prefixed nested value. */
  Bytes readValue() {
    long length = readLong();
    if (length < 0 || length > value.length() - position) {
      throw Damage.of(
          key, "has " + (value.length() - position) + " bytes left, but " + length + " must follow");
    }
    Bytes part = value.slice(position, position + (int) length);
    position += part.length();
    return part;
  }

  String readText() {
    Bytes utf8 = readValue();
    String text = utf8.toUtf8();
    // Decoding turns invalid UTF-8 into U+FFFD. Re-encode the text to tell that case from a genuine U+FFFD.
    if (text.indexOf('\uFFFD') >= 0 && !Bytes.utf8(text).equals(utf8)) {
      throw Damage.of(key, "its text is not UTF-8");
    }
    return text;
  }

  Tags readTags() {
    long count = readNumber("the number of its tags", 0);
    SortedMap<String, String> tags = new TreeMap<>();
    for (long i = 0; i < count; i++) {
      String name = readText();
      if (!tags.isEmpty() && tags.lastKey().compareTo(name) >= 0) {
        throw Damage.of(key, "tag '" + name + "' is out of order after '" + tags.lastKey() + "'");
      }
      tags.put(name, readText());
    }
    try {
      return tags.isEmpty() ? Tags.NONE : new Tags(tags);
    } catch (IllegalArgumentException e) {
      throw Damage.of(key, String.valueOf(e.getMessage()));
    }
  }

  NodeId readNodeId() {
    return readName(NodeId::of);
  }

  ActorId readActorId() {
    return readName(ActorId::of);
  }

  private <T> T readName(Function<String, T> named) {
    String text = readText();
    try {
      return named.apply(text);
    } catch (IllegalArgumentException e) {
      throw Damage.of(key, String.valueOf(e.getMessage()));
    }
  }

  void end() {
    if (position != value.length()) {
      throw Damage.of(key, (value.length() - position) + " extra bytes at its end");
    }
  }

  private void require(int bytes) {
    if (position + bytes > value.length()) {
      throw Damage.of(
          key, "ends after " + value.length() + " bytes, but must have at least " + (position + bytes));
    }
  }
}
