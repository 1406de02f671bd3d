package dev.rollcall.conformance.tlc;

/** Formats the TLA+ modules that the engine generates to add definitions to a user's specification. */
public final class GeneratedModule {
  private GeneratedModule() {}

  /** Returns the text of a module that extends the given comma-separated modules. The body starts on line 3. */
  public static String text(String name, String extended, String body) {
    return "---- MODULE " + name + " ----\nEXTENDS " + extended + "\n" + body + "\n====\n";
  }
}
