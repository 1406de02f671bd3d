package dev.rollcall.conformance.generated;

import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An edit of a generated specification that may make {@code check} refute it, but leaves the text of every action. */
enum SpecEdit {
  NONE("", ""),
  SUBSTITUTION("Open <- TRUE", "Open <- FALSE"),
  FAIRNESS(" /\\ WF_vars(Next)", ""),
  PROPERTY("Safe == G!IsOpen", "Safe == ~G!IsOpen"),
  ASSUMPTION("ASSUME 1 < 2", "ASSUME 2 < 1"),
  OVERRIDE("INVARIANTS", "CONSTANT Safe <- Never INVARIANTS"),
  LISTED_INVARIANT("INVARIANTS", "INVARIANTS Never");

  private static final String DEFINITIONS = """
      ASSUME 1 < 2
      G == INSTANCE Gate WITH Open <- TRUE
      Safe == G!IsOpen
      Never == ~TypeOK
      FairSpec == Spec /\\ WF_vars(Next)
      Moves == <>(~Init \\/ ~ENABLED <<Next>>_vars)
      """;

  private final String old;
  private final String now;

  SpecEdit(String old, String now) {
    this.old = old;
    this.now = now;
  }

  TlcRun write(Model model, Path directory) throws IOException {
    Files.writeString(directory.resolve("Gate.tla"), "---- MODULE Gate ----\nCONSTANT Open\nIsOpen == Open\n====\n");
    TlcRun run = model.write(directory, DEFINITIONS.replace(old, now),
        "INVARIANTS Safe PROPERTY Moves\n".replace(old, now));
    Files.writeString(run.configFile(), Files.readString(run.configFile()).replace("ION Spec", "ION FairSpec"));
    return run;
  }
}
