package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A method of the application that membership invokes. The list is derived from the interfaces of the public API. */
record Hook(Kind kind, String method) {
  /** How a hook can fail. */
  enum Failure {
    THROWS("throws"),
    HANGS("hangs"),
    FUTURE_FAILS("returns a future that fails"),
    FUTURE_HANGS("returns a future that does not complete");

    private final String text;

    Failure(String text) {
      this.text = text;
    }

    boolean isOfFuture() {
      return this == FUTURE_FAILS || this == FUTURE_HANGS;
    }

    boolean isHang() {
      return this == HANGS || this == FUTURE_HANGS;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /** An interface that the application implements, and the failures that its contract allows. */
  enum Kind {
    LISTENER("listener", MembershipListener.class, Set.of(), Failure.THROWS, Failure.HANGS),
    /** An observer has no lease and no record, casts no vote, and drops no event. */
    OBSERVER("observer's listener", MembershipListener.class,
        Set.of("leaseLost", "leaseRegained", "superseded", "evicted", "suspected", "missed"), Failure.THROWS,
        Failure.HANGS),
    DRAIN("drain hook", Supplier.class, Set.of(), Failure.values()),
    /** Metrics must not block. An exception of the first method aborts the start; the others need upper layers. */
    METRICS("metrics", MemberMetrics.class,
        Set.of("started", "moved", "startFailed", "elected", "jobFailed", "lockRequested", "lockReleased"),
        Failure.THROWS),
    /** An executor must not block. */
    EXECUTOR("executor", Executor.class, Set.of(), Failure.THROWS);

    private final String text;
    private final Class<?> type;
    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> omitted;
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Failure> failures;

    Kind(String text, Class<?> type, Set<String> omitted, Failure... failures) {
      this.text = text;
      this.type = type;
      this.omitted = omitted;
      this.failures = List.of(failures);
    }

    private Stream<Hook> hooks() {
      return Stream.of(type.getMethods()).filter(method -> !Modifier.isStatic(method.getModifiers()))
          .map(Method::getName).filter(name -> !omitted.contains(name)).sorted().map(name -> new Hook(this, name));
    }
  }

  record Case(Hook hook, Failure failure) {}

  /** Returns each hook with each of its failures. */
  static List<Case> cases() {
    return Stream.of(Kind.values())
        .flatMap(kind -> kind.hooks().flatMap(hook -> kind.failures.stream().map(failure -> new Case(hook, failure))))
        .toList();
  }

  @Override
  public String toString() {
    return kind.type.getMethods().length == 1 ? kind.text : method + " of the " + kind.text;
  }
}
