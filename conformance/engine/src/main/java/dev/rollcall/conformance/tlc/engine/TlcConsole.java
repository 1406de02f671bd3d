package dev.rollcall.conformance.tlc.engine;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tlc2.output.MP;

/**
 * Replaces TLC's console, and sorts each text by the class that prints it. The text itself cannot decide that, because
 * a specification can print anything.
 */
final class TlcConsole extends PrintStream {
  private static final StackWalker STACK = StackWalker.getInstance();
  private static final Pattern PARSER = Pattern.compile("(tla2sany|pcal|util)\\..*");

  private final Recorder recorder;

  TlcConsole(Recorder recorder) {
    super(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    this.recorder = recorder;
  }

  /** Keeps a long text in one piece. The superclass would write it in blocks. */
  @Override
  public void println(String text) {
    receive(text + "\n");
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    receive(new String(bytes, offset, length, StandardCharsets.UTF_8));
  }

  private void receive(String text) {
    String caller = STACK.walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
        .filter(name -> !name.equals(TlcConsole.class.getName()))
        .filter(name -> !name.startsWith("java.") && !name.startsWith("sun.")).findFirst()).orElse("");
    if (caller.equals(MP.class.getName())) {
      recorder.printedByTlc(text);
    } else if (PARSER.matcher(caller).matches()) {
      recorder.printedByParser(text);
    } else {
      recorder.printedBySpec(text);
    }
  }
}
