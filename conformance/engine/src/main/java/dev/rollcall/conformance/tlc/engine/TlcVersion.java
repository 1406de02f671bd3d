package dev.rollcall.conformance.tlc.engine;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import tlc2.TLCGlobals;
import tlc2.module.Sequences;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.ModelConfig;
import tlc2.value.impl.Value;

/** Uses reflection to access the TLC members that have moved or changed type between versions. */
public final class TlcVersion {
  private static final Method SET_PREDECESSOR =
      method(TLCState.class, "setPredecessor", TLCState.class).orElseThrow();
  private static final Optional<Method> ORIGINAL_STATE = method(TLCStateInfo.class, "getOriginalState");

  private TlcVersion() {}

  public static String name() {
    Optional<Method> get =
        Arrays.stream(TLCGlobals.class.getClasses()).flatMap(type -> method(type, "get").stream()).findFirst();
    try {
      return (String) (get.isPresent() ? get.get().invoke(null) : TLCGlobals.class.getField("versionOfTLC").get(null));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this TLC does not expose its version", e);
    }
  }

  static boolean knowsKeyword(String keyword) {
    return Arrays.asList(ModelConfig.ALL_KEYWORDS).contains(keyword);
  }

  /** Returns whether this TLC precedes release 1.8.0. Its builds have no common version number, but all have ALIAS. */
  static boolean isBefore180() {
    return !knowsKeyword("ALIAS");
  }

  /** Sets a state's predecessor, from which TLC derives its search depth. */
  public static void setPredecessor(TLCState state, TLCState predecessor) {
    call(SET_PREDECESSOR, state, predecessor);
  }

  /** Returns a state of the error trace as it was before the configuration's ALIAS was applied. */
  static TLCState original(TLCStateInfo shown) {
    return ORIGINAL_STATE.map(method -> (TLCState) call(method, shown)).orElse(shown.state);
  }

  /** Returns the S of {@code Seq(S)}, which TLC does not expose. */
  static Value elementsOf(Sequences sequences) {
    try {
      Field range = Sequences.class.getDeclaredField("range");
      range.setAccessible(true);
      return (Value) range.get(sequences);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot tell whether " + sequences + " is finite in this TLC", e);
    }
  }

  private static Optional<Method> method(Class<?> type, String name, Class<?>... parameters) {
    try {
      return Optional.of(type.getMethod(name, parameters));
    } catch (NoSuchMethodException e) {
      return Optional.empty();
    }
  }

  private static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("TLC fails in " + method, e);
    }
  }
}
