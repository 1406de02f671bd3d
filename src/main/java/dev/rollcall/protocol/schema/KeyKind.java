package dev.rollcall.protocol.schema;

import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A kind of store key: its layout, its layers, and how to check and repair a value. See {@link Kinds}. Immutable. */
public sealed class KeyKind permits EntryKind {
  /** The type of a tuple element that follows the kind's name. */
  enum Part {
    NODE, INCARNATION, VIEW_NUMBER, TIME, NUMBER, ACTOR, GROUP, STAMP
  }

  private final int index;
  private final String label;
  private final String name;
  private final Bytes encodedName;
  private final List<Part> parts;
  private final Set<Layer> layers;
  private final Codec.Decoder<?> decoder;
  private final Repair repair;

  KeyKind(int index, String label, String name, List<Part> parts, Set<Layer> layers, Codec.Decoder<?> decoder,
      Repair repair) {
    this.index = index;
    this.label = label;
    this.name = name;
    this.encodedName = KeyTuple.of(name);
    this.parts = parts;
    this.layers = layers;
    this.decoder = decoder;
    this.repair = repair;
  }

  /** Returns the position in {@link Kinds#all}, which is never stored. */
  public final int index() {
    return index;
  }

  /** Returns the tuple element that begins the keys of this kind. */
  public final String name() {
    return name;
  }

  public final Repair repair() {
    return repair;
  }

  /** Returns whether the layer has keys of this kind. */
  public final boolean isIn(Layer layer) {
    return layers.contains(layer);
  }

  /** @throws dev.rollcall.DamagedValueException if the value cannot be decoded */
  public final void check(Bytes key, Bytes value) {
    decoder.decode(key, value);
  }

  final List<Part> parts() {
    return parts;
  }

  /** Returns the common prefix of the keys of this kind, in a key space. */
  final Bytes under(Bytes prefix) {
    return prefix.concat(encodedName);
  }

  /** Checks that the nodes are all the elements of a key of this kind. */
  final void requireKey(List<NodeId> nodes) {
    if (nodes.size() != parts.size() || Collections.frequency(parts, Part.NODE) != parts.size()) {
      throw new IllegalArgumentException("a key under " + name + " consists of " + parts + ", not of " + nodes);
    }
  }

  /** Returns what one entry is called, in messages and in the names of mutants. */
  @Override
  public final String toString() {
    return label;
  }
}
