package dev.rollcall.protocol.schema;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Encodes and decodes the changes in a journal event: one type byte, followed by the change's fields. */
final class ChangeCodec {
  private static final int RECORD = 1;
  private static final int HEARTBEAT = 2;
  private static final int SUSPICION = 3;
  private static final int VIEW = 4;
  private static final int PRIMARY = 5;
  private static final int PLACEMENT = 6;
  private static final int FORGOTTEN = 7;
  private static final int ELECTION = 8;
  /** The highest code. A new kind of entry needs no new code, because the change names its kind. */
  private static final int ENTRY = 9;

  private ChangeCodec() {}

  static void write(Change change, ValueWriter writer) {
    switch (change) {
      case Change.OfRecord of -> {
        writer.writeByte(RECORD).writeText(of.node().value());
        writeOptional(of.record().map(NodeRecord::encode), writer);
      }
      case Change.OfHeartbeat of -> {
        writer.writeByte(HEARTBEAT).writeText(of.node().value());
        writeOptional(of.heartbeat().map(Heartbeat::encode), writer);
      }
      case Change.OfSuspicion of ->
          writer.writeByte(SUSPICION).writeText(of.target().value()).writeText(of.voter().value())
              .writeValue(of.suspicion().encode());
      case Change.OfView of -> writer.writeByte(VIEW).writeLong(of.number());
      case Change.OfPrimary of -> writer.writeByte(PRIMARY).writeValue(of.primary().encode());
      case Change.OfEntry<?> of -> {
        writer.writeByte(ENTRY).writeText(of.kind().name());
        of.nodes().forEach(node -> writer.writeText(node.value()));
        writeOptional(of.encoded(), writer);
      }
      case Change.OfElection of -> write(of.change(), writer.writeByte(ELECTION));
      case Change.OfForgotten of ->
          writer.writeByte(FORGOTTEN).writeText(of.actor().value()).writeLong(of.epochFloor());
      case Change.OfPlacement of ->
          writer.writeByte(PLACEMENT).writeText(of.actor().value()).writeByte(of.arriving() ? 1 : 0)
              .writeValue(of.placement().encode());
    }
  }

  private static void writeOptional(Optional<Bytes> value, ValueWriter writer) {
    writer.writeByte(value.isPresent() ? 1 : 0);
    value.ifPresent(writer::writeValue);
  }

  static Change read(ValueReader reader) {
    return read(reader.readByte(), reader);
  }

  private static Change read(int kind, ValueReader reader) {
    return switch (kind) {
      case RECORD -> new Change.OfRecord(reader.readNodeId(), readOptional(reader, NodeRecord::decode));
      case HEARTBEAT -> new Change.OfHeartbeat(reader.readNodeId(), readOptional(reader, Heartbeat::decode));
      case SUSPICION -> {
        NodeId target = reader.readNodeId();
        NodeId voter = reader.readNodeId();
        yield new Change.OfSuspicion(target, voter, Suspicion.decode(reader.key(), reader.readValue()));
      }
      case VIEW -> new Change.OfView(reader.readNumber("the number of the view", 1));
      case PRIMARY -> new Change.OfPrimary(PrimaryRecord.decode(reader.key(), reader.readValue()));
      case PLACEMENT -> {
        ActorId actor = reader.readActorId();
        boolean arriving = reader.readFlag();
        yield new Change.OfPlacement(actor, PlacementRecord.decode(reader.key(), reader.readValue()), arriving);
      }
      case FORGOTTEN -> new Change.OfForgotten(reader.readActorId(), reader.readNumber("the epoch floor", 1));
      case ELECTION -> {
        int ofElection = reader.readByte();
        if (ofElection != PLACEMENT && ofElection != FORGOTTEN) {
          throw unknownCode(reader, "change of an election", ofElection);
        }
        yield new Change.OfElection(read(ofElection, reader));
      }
      case ENTRY -> readEntry(reader);
      default -> throw unknownCode(reader, "change", kind);
    };
  }

  private static Change readEntry(ValueReader reader) {
    String name = reader.readText();
    EntryKind<?> kind = Kinds.entryNamed(name);
    if (kind == null) {
      throw Damage.ofNewerRelease(reader.key(), "no kind of entry is named '" + name + "'");
    }
    List<NodeId> nodes = new ArrayList<>();
    while (nodes.size() < kind.parts().size()) {
      nodes.add(reader.readNodeId());
    }
    return kind.change(reader.key(), nodes, readOptional(reader, (key, value) -> value));
  }

  /** Codes are assigned in ascending order, so only a higher one can come from a newer release. */
  private static DamagedValueException unknownCode(ValueReader reader, String what, int code) {
    String problem = "no " + what + " has code " + code;
    return code > ENTRY ? Damage.ofNewerRelease(reader.key(), problem) : Damage.of(reader.key(), problem);
  }

  private static <T> Optional<T> readOptional(ValueReader reader, BiFunction<Bytes, Bytes, T> decode) {
    return reader.readFlag() ? Optional.of(decode.apply(reader.key(), reader.readValue())) : Optional.empty();
  }
}
