package dev.rollcall.tools.verify;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A sample of a user-supplied specification: two named counters that each count up to Max. */
final class CounterFiles {
  private CounterFiles() {}

  /** Writes the module and its configuration, and returns the module. */
  static Path write(Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("Counter.cfg"), config(2));
    return Files.writeString(directory.resolve("Counter.tla"), """
        ---- MODULE Counter ----
        EXTENDS Naturals
        CONSTANTS Names, Max
        VARIABLE count
        Init == count = [n \\in Names |-> 0]
        Up(n) ==
          /\\ count[n] < Max
          /\\ count' = [count EXCEPT ![n] = @ + 1]
        Clear(n) ==
          /\\ count[n] = 2
          /\\ count' = [count EXCEPT ![n] = 0]
        Next == \\E n \\in Names : Up(n) \\/ Clear(n)
        ====
        """);
  }

  static String config(int max) {
    return "INIT Init\nNEXT Next\nCONSTANTS Names = {\"a\", \"b\"} Max = " + max + "\n";
  }
}
