package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks that snapshots restore annotated objects, and that faulty copy methods are detected. */
@SuppressWarnings("unused") // Fields and methods are found by reflection.
class SnapshotRestoreTest {

  private static ExplorableSystem start(ExplorableSystem.Factory factory) {
    return factory.start(TraceHeader.of("Spec", "Model", "", List.of()), new TraceState(0, "Init", Map.of(), Map.of()));
  }

  private static ExplorableSystem start(Supplier<?> adapter) {
    return start(AnnotatedSystem.of(adapter));
  }

  private static Value shown(ExplorableSystem system) {
    return system.project().get("log");
  }

  private static void assertRestores(ExplorableSystem system) {
    Object initial = system.snapshot();
    assertThat(system.snapshot()).isEqualTo(initial).hasSameHashCodeAs(initial);
    assertThat(system.fingerprint()).isEqualTo(initial);
    system.perform("Add", Map.of());
    Object later = system.snapshot();
    assertThat(later).isNotEqualTo(initial);
    assertThat(shown(system)).isEqualTo(Value.seqOf(Value.of(0)));
    Object hidden = system.hiddenState();
    for (int i = 0; i < 2; i++) {
      system.restore(initial);
      assertThat(system.fingerprint()).isEqualTo(initial);
      assertThat(system.hiddenState()).isNotEqualTo(hidden);
      assertThat(shown(system)).isEqualTo(Value.seqOf());
      system.perform("Add", Map.of());
      assertThat(system.fingerprint()).isEqualTo(later);
      assertThat(system.hiddenState()).isEqualTo(hidden);
    }
  }

  /** A class under test without annotations. */
  static class Log {
    final List<Integer> entries = new ArrayList<>();
    int reads;
    Thread reader;

    boolean add() {
      entries.add(entries.size());
      return true;
    }

    List<Integer> log() {
      return entries;
    }

    Log copy() {
      return copyTo(new Log());
    }

    Log copyTo(Log copy) {
      copy.entries.addAll(entries);
      copy.reads = reads;
      copy.reader = reader;
      return copy;
    }
  }

  @SpecState(copy = "copy")
  interface LogSpec {
    @SpecAction
    boolean add();

    @SpecVariable
    List<Integer> log();

    @SpecAction
    default void addTwice() {
      add();
      addOnce();
    }

    @SpecInvariant
    default String inOrder() {
      return sorted().equals(log()) ? "" : "not in order, in " + this;
    }

    private List<Integer> sorted() {
      return log().stream().sorted().toList();
    }

    default void addOnce() {
      add();
    }
  }

  @Test
  void an_object_described_by_an_adapter_interface_is_restored_from_a_snapshot() {
    assertRestores(start(AnnotatedSystem.of(LogSpec.class, Log::new)));
  }

  @Test
  void default_methods_of_the_adapter_run_on_the_current_object_under_test() {
    ExplorableSystem system = start(AnnotatedSystem.of(LogSpec.class, Log::new));
    Object initial = system.snapshot();
    system.perform("AddTwice", Map.of());
    assertThat(shown(system)).hasToString("<<0, 1>>");
    system.restore(initial);
    system.perform("AddTwice", Map.of());
    assertThat(shown(system)).hasToString("<<0, 1>>");
    assertThat(system.violatedInvariants()).isEmpty();
  }

  @Test
  void the_adapter_proxy_forwards_the_methods_of_java_lang_object_to_the_object_under_test() {
    class Reversed extends Log {
      @Override
      boolean add() {
        entries.add(-entries.size());
        return true;
      }

      @Override
      public String toString() {
        return "a reversed log";
      }
    }

    ExplorableSystem system = start(AnnotatedSystem.of(LogSpec.class, Reversed::new));
    system.perform("AddTwice", Map.of());
    assertThat(system.violatedInvariants()).singleElement().extracting("explanation")
        .isEqualTo("not in order, in a reversed log");
  }

  @Test
  void the_class_under_test_may_implement_its_adapter_interface() {
    class Conforming extends PublicLog implements LogSpec {
      @Override
      PublicLog another() {
        return new Conforming();
      }
    }

    assertRestores(start(AnnotatedSystem.of(LogSpec.class, Conforming::new)));
    assertRestores(start(Conforming::new));
  }

  /** Has public methods, so that a subclass can implement {@link LogSpec}. */
  abstract static class PublicLog {
    private final List<Integer> entries = new ArrayList<>();

    public boolean add() {
      return entries.add(entries.size());
    }

    public List<Integer> log() {
      return entries;
    }

    public PublicLog copy() {
      PublicLog copy = another();
      copy.entries.addAll(entries);
      return copy;
    }

    abstract PublicLog another();
  }

  @SpecState(copy = "copy")
  static class AnnotatedLog {
    @SpecVariable
    private final List<Integer> log = new ArrayList<>();

    @SpecAction
    void add() {
      log.add(log.size());
    }

    private AnnotatedLog copy() {
      AnnotatedLog copy = new AnnotatedLog();
      copy.log.addAll(log);
      return copy;
    }
  }

  @Test
  void an_annotated_class_is_restored_from_a_snapshot() {
    assertRestores(start(AnnotatedLog::new));
  }

  static class Adapter {
    @SpecState(copy = "copyOf")
    private List<Integer> log = new ArrayList<>();

    @SpecAction
    void add() {
      log.add(log.size());
    }

    @SpecVariable
    List<Integer> log() {
      return log;
    }

    static List<Integer> copyOf(List<Integer> original) {
      return new ArrayList<>(original);
    }
  }

  @Test
  void a_field_is_restored_with_a_copy_method_of_the_adapter() {
    assertRestores(start(Adapter::new));
  }

  static class Functional {
    @SpecState
    private List<Integer> log = List.of();

    @SpecState
    private int count;

    @MayDiffer(reason = "it only counts")
    private int calls;

    @SpecAction
    void add() {
      calls++;
      log = new ArrayList<>(log);
      log.add(count++);
      log = List.copyOf(log);
    }

    @SpecVariable
    List<Integer> log() {
      return log;
    }
  }

  @Test
  void immutable_fields_are_restored_without_copying() {
    ExplorableSystem system = start(Functional::new);
    assertRestores(system);
    assertThat(system.hiddenState()).hasToString("Functional(Functional.log = [0], Functional.count = 1)");
  }

  @Test
  void a_copy_that_differs_from_its_original_is_rejected() {
    class Forgetful extends Log {
      @Override
      Log copy() {
        return new Forgetful();
      }
    }

    class Unaware extends Log {}

    assertThatThrownBy(() -> restoreAfterOneStep(Forgetful::new)).isInstanceOf(BadAdapterException.class)
        .hasMessage("the copy of Forgetful differs from its original: Forgetful.entries was [0] and is []. It must have"
            + " the same class and contents as the original, and share no mutable state");
    assertThatThrownBy(() -> restoreAfterOneStep(Unaware::new)).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("Unaware was Unaware(").hasMessageContaining(" and is Log(entries = [0], ");
  }

  private static void restoreAfterOneStep(Supplier<Log> log) {
    ExplorableSystem system = start(AnnotatedSystem.of(LogSpec.class, log));
    system.perform("Add", Map.of());
    system.restore(system.snapshot());
  }

  static class Sharing {
    @SpecState(copy = "copyOf")
    private List<List<Integer>> log = new ArrayList<>(List.of(new ArrayList<>()));

    @SpecAction
    void add() {
      log.get(0).add(1);
    }

    @SpecVariable
    List<List<Integer>> log() {
      return log;
    }

    List<List<Integer>> copyOf(List<List<Integer>> original) {
      return new ArrayList<>(original);
    }
  }

  @Test
  void a_copy_that_shares_mutable_state_is_rejected() {
    ExplorableSystem system = start(Sharing::new);
    Object initial = system.snapshot();
    system.perform("Add", Map.of());
    assertThatThrownBy(() -> system.restore(initial)).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("the copy of Sharing.log differs from its original: Sharing.log was [[]] and is [[1]]")
        .hasMessageContaining("share no mutable state");
  }

  /** A value type that caches its hash code in a mutable field. */
  static final class Stamp {
    private final int number;
    private int hash;

    Stamp(int number) {
      this.number = number;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Stamp that && number == that.number;
    }

    @Override
    public int hashCode() {
      hash = 31 * number + 1;
      return hash;
    }
  }

  @SpecState(copy = "copy", immutable = Stamp.class)
  @MayDiffer(of = Guarded.class, field = "mutex", reason = "it is free between steps")
  static class Guarded {
    private final ReentrantLock mutex = new ReentrantLock();
    private final List<Stamp> stamps = new ArrayList<>();

    @SpecAction
    @SuppressWarnings({"LockNotBeforeTry", "ReturnValueIgnored"}) // The test needs only the calls' side effects.
    void add() {
      mutex.lock();
      Stamp stamp = new Stamp(stamps.size());
      // Make the Stamp cache its hash code, as inserting it into a hash map would. A copy lacks the cached value.
      stamp.hashCode();
      stamps.add(stamp);
      mutex.unlock();
    }

    @SpecVariable
    List<Integer> log() {
      return stamps.stream().map(stamp -> stamp.number).toList();
    }

    Guarded copy() {
      Guarded copy = new Guarded();
      stamps.forEach(stamp -> copy.stamps.add(new Stamp(stamp.number)));
      return copy;
    }
  }

  @Test
  void a_copy_may_differ_from_its_original_in_ignored_fields_and_in_the_internals_of_immutable_classes() {
    assertRestores(start(Guarded::new));
  }

  /** An adapter whose state holds callbacks that refer back to the adapter. */
  static class Notified extends Functional {
    private final Runnable lambda = () -> super.add();

    @SpecState(copy = "copyOf")
    private List<Runnable> listeners = new ArrayList<>(List.of(lambda, new Runnable() {
      @Override
      public void run() {
        add();
      }
    }));

    @SpecAction
    void addByListener() {
      listeners.get(0).run();
    }

    static List<Runnable> copyOf(List<Runnable> original) {
      return new ArrayList<>(original);
    }
  }

  @Test
  void snapshots_do_not_follow_references_back_to_the_adapter() {
    assertRestores(start(Notified::new));
  }

  static class Final extends Functional {
    private final List<Integer> calls = new ArrayList<>();
    private final List<Integer> always = List.of(1);
    private final Runnable outside = calls::clear;

    @SpecAction
    void call() {
      calls.add(always.get(0));
    }
  }

  @Test
  void a_mutation_of_the_contents_of_a_final_field_is_rejected() {
    ExplorableSystem system = start(Final::new);
    Object initial = system.snapshot();
    system.perform("Add", Map.of());
    system.restore(initial);
    system.perform("Call", Map.of());
    assertThatThrownBy(() -> system.restore(initial)).isInstanceOf(BadAdapterException.class)
        .hasMessage("Final.calls is final, but its contents have changed: Final.calls was [] and is [1]. Make it a"
            + " @SpecState that is not final");
  }

  @MayDiffer(of = Log.class, field = "reads", reason = "a statistic")
  @MayDiffer(of = Log.class, field = "reader", reason = "whoever reads")
  interface LenientSpec extends LogSpec {}

  @Test
  void a_field_is_still_saved_and_restored_if_it_is_exempt_from_the_hidden_state_check() {
    Log log = new Log();
    log.reader = new Thread();
    ExplorableSystem.Factory factory = AnnotatedSystem.of(LenientSpec.class, () -> log);
    ExplorableSystem system = start(factory);
    Object initial = system.snapshot();
    Object hidden = system.hiddenState();
    log.reads++;
    assertThat(system.fingerprint()).isNotEqualTo(initial);
    assertThat(system.hiddenState()).isEqualTo(hidden)
        .hasToString("Log(entries = [], reads = (may differ), reader = (may differ))");
    system.restore(initial);
    assertThat(system.fingerprint()).isEqualTo(initial);
  }

  @Test
  void a_snapshot_fails_on_an_object_with_unreadable_state_unless_an_annotation_exempts_it() {
    Log log = new Log();
    log.reader = new Thread();
    ExplorableSystem system = start(AnnotatedSystem.of(LogSpec.class, () -> log));
    assertThatThrownBy(system::snapshot).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("Log.reader is a java.lang.Thread: ");
  }
}
