package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.IValue;

/** Evaluates a spec's constants and {@link TlcRun#sets}. Each set becomes a definition in a wrapper module. */
final class RunSets {
  static final String MODULE = "RollcallSets";
  /** The number of lines before the first definition in the generated module that holds the set expressions. */
  private static final int LINES_BEFORE = 2;

  private RunSets() {}

  /** Returns the name of the definition that holds an expression of {@link TlcRun#sets}. */
  static String nameOf(int index) {
    return "RollcallSet" + index;
  }

  /** Writes a module that extends the spec with one definition per set expression, and returns its directory. */
  static Path write(TlcRun run, Path scratch) {
    StringBuilder text = new StringBuilder("---- MODULE " + MODULE + " ----\nEXTENDS " + run.rootModule() + "\n");
    for (int i = 0; i < run.sets().size(); i++) {
      text.append(nameOf(i) + " == ").append(run.sets().get(i).replace('\n', ' ')).append('\n');
    }
    try {
      Path directory = Files.createDirectories(scratch.resolve("sets"));
      Files.writeString(directory.resolve(MODULE + ".tla"), text.append("====\n"));
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a module to " + scratch, e);
    }
  }

  /** Rewrites an error in the generated module so that it names the faulty set expression. */
  static SpecError explain(SpecError error, TlcRun run) {
    int set = error.line() - LINES_BEFORE - 1;
    if (!error.file().equals(Optional.of(MODULE + ".tla")) || set < 0 || set >= run.sets().size()) {
      return error;
    }
    String message = error.message();
    String cause = message.startsWith(MODULE + ".tla, line ") ? message.substring(message.indexOf(": ") + 2) : message;
    return new SpecError("`%s`, a set that parameters range over, cannot be evaluated in module %s: %s"
        .formatted(run.sets().get(set), run.rootModule(), cause), Optional.empty(), 0, 0, List.of());
  }

  /** Computes the value of {@link SpecInfo#constants}. */
  static Map<String, Value> values(FastTool tool, TlcRun run) {
    Map<String, Value> values = new TreeMap<>();
    for (OpDeclNode constant : tool.getSpecProcessor().getRootModule().getConstantDecls()) {
      value(tool, tool.lookup(constant)).ifPresent(value -> values.put(constant.getName().toString(), value));
    }
    for (int i = 0; i < run.sets().size(); i++) {
      String set = run.sets().get(i);
      value(tool, tool.getSpecProcessor().getRootModule().getOpDef(nameOf(i)))
          .ifPresent(value -> values.put(set, value));
    }
    return values;
  }

  /** Evaluates a constant or definition, or returns empty if it has no finite value. */
  private static Optional<Value> value(FastTool tool, Object meaning) {
    try {
      if (meaning instanceof OpDefNode definition && definition.getArity() == 0) {
        return Optional.of(ValueConverter.convert(tool.eval(definition.getBody(), Context.Empty, TLCState.Empty)));
      }
      return meaning instanceof IValue value ? Optional.of(ValueConverter.convert(value)) : Optional.empty();
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }
}
