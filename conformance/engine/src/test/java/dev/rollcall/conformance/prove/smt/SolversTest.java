package dev.rollcall.conformance.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.z3.Context;
import dev.rollcall.conformance.prove.smt.Symbols.Name;
import dev.rollcall.conformance.prove.smt.Untranslatable.NameClash;
import java.lang.ref.PhantomReference;
import java.lang.ref.ReferenceQueue;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SolversTest {
  /** Returns the identifiers that Z3 assigns to new expressions. They influence its search order. */
  private static List<Integer> identifiers(boolean collects) throws InterruptedException {
    try (Context z3 = Solvers.context()) {
      List<Integer> first = IntStream.range(0, 1000).mapToObj(i -> z3.mkInt(i).getId()).toList();
      // Run the garbage collector twice: once the second round ends, all references cleared by the first are enqueued.
      for (int i = 0; collects && i < 2; i++) {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        PhantomReference<Object> marker = new PhantomReference<>(new Object(), queue);
        System.gc();
        assertThat(queue.remove(60_000)).isSameAs(marker);
      }
      return first.stream().map(id -> z3.mkInt(-id).getId()).toList();
    }
  }

  @Test
  void java_garbage_collection_does_not_affect_the_ids_that_z3_assigns_to_new_expressions()
      throws InterruptedException {
    assertThat(identifiers(true)).isEqualTo(identifiers(false));
  }

  @Test
  void two_different_values_cannot_share_a_z3_symbol_name() {
    try (Context z3 = Solvers.context()) {
      Symbols symbols = new Symbols(z3);
      Name nested = Name.of("m").part("a").part("b");

      assertThat(symbols.constant(nested, z3.mkIntSort())).isEqualTo(symbols.constant(nested, z3.mkIntSort()));
      assertThatThrownBy(() -> symbols.constant(Name.of("m").part("a.b"), z3.mkIntSort()))
          .isInstanceOf(NameClash.class).hasMessageContaining("m.a.b both for b of a of m and for a.b of m");
    }
  }
}
