package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceHeader;
import java.io.IOException;

/** The hash of a model's modules and configuration, which pins and exported traces record. Comments do not count. */
public final class SpecHash {
  /** The name of the header note of an exported trace. */
  public static final String NOTE = "specHash";
  static final int DIGITS = 16;

  private SpecHash() {}

  public static String of(TlcRun model) throws IOException {
    return Hash.ofSources(model.specDir(), model.rootModule(), ConfigFile.text(model.configFile()))
        .substring(0, DIGITS);
  }

  public static TraceHeader recordedIn(TraceHeader header, TlcRun model) throws IOException {
    return header.withNote(NOTE, of(model));
  }
}
