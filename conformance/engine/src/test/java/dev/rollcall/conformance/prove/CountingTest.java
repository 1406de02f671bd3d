package dev.rollcall.conformance.prove;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests cardinality claims about a set U, its subsets A, B and C, and an element x. The prover uses the finite-set
 * axioms, while TLC tries all cases for four elements. Pass {@code -Dclaims=100 -Dseed=N} to try more claims.
 */
class CountingTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int CLAIMS = Integer.getInteger("claims", 8);
  private static final String NAMES = "Nodes";
  private static final String NUMBERS = "1 .. N";

  @TempDir
  Path directory;

  private TlcRun run(String universe, List<String> claims, String root, String config) throws IOException {
    return TlcRun.of(
        Files.writeString(directory.resolve("Claims.tla"),
            """
                ---- MODULE Claims ----
                EXTENDS Integers, FiniteSets
                CONSTANTS Nodes, N
                U == %s
                Size(S) == Cardinality(S)
                Most(S) == 2 * Size(S) > Size(U)
                """.formatted(universe) + each(claims, i -> "Claim" + i + "(A, B, C, x) == " + claims.get(i), "\n")
                + "\n" + root
                + "\n====\n"),
        Files.writeString(directory.resolve("Claims.cfg"),
            "INIT Init\nNEXT Next\nCONSTANTS Nodes = {n1, n2, n3, n4} N = 4\n" + config));
  }

  private static String each(List<String> claims, IntFunction<String> text, String separator) {
    return IntStream.range(0, claims.size()).mapToObj(text).collect(joining(separator));
  }

  /** Returns the proved claims. Each is an initial-state property, so its proof cannot assume the other claims. */
  private List<String> proved(String universe, List<String> claims) throws IOException {
    Proof proof = Prover.prove(run(universe, claims, """
        VARIABLES a, b, c, e
        Init == a \\in SUBSET U /\\ b \\in SUBSET U /\\ c \\in SUBSET U /\\ e \\in U
        Next == UNCHANGED <<a, b, c, e>>
        """ + each(claims, i -> "P" + i + " == Claim" + i + "(a, b, c, e) /\\ [][TRUE]_e", "\n"),
        "PROPERTIES " + each(claims, i -> "P" + i, " ")), 1, (done, all) -> {});
    return IntStream.range(0, claims.size()).filter(i -> proof.properties().get(i).status() == Proof.Status.PROVED)
        .mapToObj(claims::get).toList();
  }

  private List<String> trueForTlc(String universe, List<String> claims) throws IOException {
    TlcRun run = run(universe, claims, "VARIABLE results\nNext == UNCHANGED results\nInit == results = <<"
        + each(claims, i -> "\\A A, B, C \\in SUBSET U, x \\in U : Claim" + i + "(A, B, C, x)", ",\n  ") + ">>", "");
    List<Value> results =
        ((Value.Seq) Tlc.evaluate(run, tlc -> tlc.initialStates().get(0).values().get("results"))).elements();
    return IntStream.range(0, claims.size()).filter(i -> ((Value.Bool) results.get(i)).value()).mapToObj(claims::get)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {NAMES, NUMBERS})
  @Tag("slow")
  void laws_of_finite_sets_are_proved(String universe) throws IOException {
    List<String> laws = """
        Size(A) >= 0
        Size({p \\in U : Size(A \\ {p}) < 0}) = 0
        Size(A) = 0 <=> A = {}
        Size(A) <= 1 <=> \\A p, q \\in A : p = q
        A \\subseteq B => Size(A) <= Size(B)
        Size({p \\in A : p # x}) <= Size(U)
        A \\subseteq B /\\ Size(A) = Size(B) => A = B
        x \\notin A => Size(A \\cup {x}) = Size(A) + 1
        x \\in A => Size(A \\ {x}) = Size(A) - 1
        A \\cap B = {} => Size(A \\cup B) = Size(A) + Size(B)
        Size(A \\cup B) <= Size(A) + Size(B)
        Size(U \\ A) = Size(U) - Size(A)
        Most(A) /\\ Most(B) => A \\cap B # {}
        \\A S, T \\in {Q \\in SUBSET U : Most(Q)} : S \\cap T # {}
        \\A G \\in SUBSET SUBSET U : A \\in G /\\ A = B => B \\in G
        IsFiniteSet(A \\cup B)
        """.lines().toList();

    assertThat(proved(universe, laws)).containsExactlyElementsOf(laws);
  }

  @Test
  void false_variants_of_cardinality_laws_are_not_proved() throws IOException {
    List<String> claims = """
        Size(A) > 0
        A \\subseteq B => Size(A) < Size(B)
        Size(A) = Size(B) => A = B
        Size(A \\cup {x}) = Size(A) + 1
        Size(A \\cup B) = Size(A) + Size(B)
        Most(A) /\\ Most(B) => Most(A \\cap B)
        Size(A) <= 3
        Size(A) >= 2 /\\ Size(B) >= 2 /\\ 2 * Size(A) >= Size(U) /\\ 2 * Size(B) >= Size(U) => A \\cap B # {}
        """.lines().toList();

    assertThat(trueForTlc(NAMES, claims)).isEmpty();
    assertThat(proved(NAMES, claims)).isEmpty();
  }

  @Test
  void a_possibly_infinite_set_is_not_treated_as_finite() throws IOException {
    assertThat(proved(NUMBERS, """
        Size(Nat \\ {0}) < Size(Nat)
        Size({i \\in Nat : i > x}) <= Size(Nat)
        IsFiniteSet(Nat)
        IsFiniteSet(A \\cup Nat)
        IsFiniteSet(Int \\ A)
        IsFiniteSet({i + 1 : i \\in Nat})
        IsFiniteSet(UNION {A, Nat})
        IsFiniteSet(UNION {{i} : i \\in Nat})
        IsFiniteSet(IF x = 1 THEN Nat ELSE A)
        IsFiniteSet(U \\X Nat)
        IsFiniteSet([U -> Nat])
        IsFiniteSet([at: Nat])
        IsFiniteSet(SUBSET Nat)
        \\A S \\in SUBSET Nat : IsFiniteSet(S)
        IsFiniteSet(Nat \\cap A)
        """.lines().toList())).containsExactly("IsFiniteSet(Nat \\cap A)");
  }

  @ParameterizedTest
  @ValueSource(strings = {NAMES, NUMBERS})
  @Tag("slow")
  void a_random_cardinality_claim_is_proved_only_if_tlc_also_finds_it_true(String universe) throws IOException {
    System.out.println("CountingTest: -Dseed=" + SEED + " -Dclaims=" + CLAIMS);
    Claims random = new Claims(new Random(SEED + universe.length()));
    List<String> claims = List.of();
    List<String> holding = List.of();
    // A batch without a false claim would test nothing, and some seeds draw one.
    for (int batch = 0; batch < 5 && holding.size() == claims.size(); batch++) {
      claims = Stream.generate(random::next).distinct().limit(CLAIMS).toList();
      holding = trueForTlc(universe, claims);
    }

    assertThat(holding).as("with -Dseed=" + SEED).hasSizeLessThan(CLAIMS);
    assertThat(proved(universe, claims)).as("with -Dseed=" + SEED).isNotEmpty().isSubsetOf(holding);
  }

  /** Generates cardinality laws about random sets, and mutates them so that about half are false. */
  private record Claims(Random random) {
    String next() {
      return one("Size(%1$s) RELATION Size(%1$s \\cup %2$s) OFFSET",
          "Size(%1$s \\ %2$s) RELATION Size(%1$s) OFFSET",
          "Size(%1$s \\cup %2$s) RELATION Size(%1$s) + Size(%2$s) OFFSET",
          "Size(%1$s \\cup {x}) - 1 RELATION Size(%1$s) OFFSET",
          "%1$s \\subseteq %2$s => Size(%1$s) RELATION Size(%2$s) OFFSET",
          "\\A S \\in SUBSET %1$s : Size(S) RELATION Size(%1$s) OFFSET",
          "\\A S \\in {%1$s, %2$s} : Size(S) RELATION Size(UNION {%1$s, %2$s}) OFFSET",
          "Most(%1$s) /\\ 2 * Size(%2$s) OFFSET >= Size(U) => %1$s \\cap %2$s # {}")
          .formatted(set(), set()).replace("RELATION", one("<=", "<=", "<=", "<", "="))
          .replace("OFFSET", one("", "", "+ 1", "- 1"));
    }

    private String set() {
      String first = one("A", "B", "C");
      String second = one("A", "B", "C", "U", "{x}");
      return one(first, first, "(" + first + one(" \\cup ", " \\cap ", " \\ ") + second + ")",
          "{p \\in " + first + " : p = x \\/ p \\notin " + second + "}");
    }

    private String one(String... choices) {
      return choices[random.nextInt(choices.length)];
    }
  }
}
