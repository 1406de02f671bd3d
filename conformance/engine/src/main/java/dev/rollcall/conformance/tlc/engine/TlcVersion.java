package dev.rollcall.conformance.tlc.engine;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import tlc2.TLCGlobals;
import tlc2.module.Sequences;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.value.impl.Value;

/** Finds by name what has another place or type in newer versions of TLC than in the one that this is compiled with. */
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
      throw new IllegalStateException("this TLC does not tell its version", e);
    }
  }

  /** Gives a state its level, by the state before it. */
  public static void setPredecessor(TLCState state, TLCState predecessor) {
    call(SET_PREDECESSOR, state, predecessor);
  }

  /** The state of the spec where TLC shows one, which may look other by the configuration's ALIAS. */
  static TLCState original(TLCStateInfo shown) {
    return ORIGINAL_STATE.map(method -> (TLCState) call(method, shown)).orElse(shown.state);
  }

  /** The S of {@code Seq(S)}, which TLC does not expose. */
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
