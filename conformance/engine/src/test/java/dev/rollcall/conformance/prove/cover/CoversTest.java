package dev.rollcall.conformance.prove.cover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which models a proof covers. Each model differs from a covered one in a single respect. */
class CoversTest {
  private static final String ROOM = """
      ---- MODULE Room ----
      EXTENDS Integers
      CONSTANTS Clients, None, First, Teams, Sizes, Most, Open, Label, Range
      VARIABLE inside
      Barred(c) == FALSE
      Floor(n) == 1
      Init == inside = {}
      Enter(c) == inside = {} /\\ ~Barred(c) /\\ inside' = {c}
      Next == \\E c \\in Clients : Enter(c)
      Spec == Init /\\ [][Next]_inside
      Alone(a, b) == a = b
      Safe == \\A a, b \\in inside : Alone(a, b)
      Calm == [][inside = {}]_inside
      Left == TRUE
      Pair == <<1, 2>>
      ====
      """;
  private static final String GENERAL = """
      ---- MODULE General ----
      EXTENDS Room
      CONSTANTS Banned, Spare
      ASSUME Banned \\subseteq Clients
      IsBanned(client) == client \\in Banned
      ====
      """;
  private static final String NARROW = """
      ---- MODULE Narrow ----
      EXTENDS General
      ASSUME Most > Floor(Spare)
      ====
      """;
  private static final String VARIANTS = """
      ---- MODULE Variants ----
      EXTENDS Room
      Crowded == inside = Clients
      Rush(c) == inside' = inside \\cup {c}
      IsFirst(c) == c = First
      Swapped(a, b) == b = b
      Never == [][FALSE]_inside
      Zero(n) == 0
      MinusOne == -1
      Wrong == FALSE
      OtherPair == <<7, 0>>
      Triple == <<1, 2, 3>>
      Flags == <<TRUE, FALSE>>
      FairSpec == Spec /\\ \\A c \\in Clients : WF_inside(Enter(c))
      ====
      """;
  private static final String CONFIG = """
      SPECIFICATION Spec
      CONSTANTS Clients = {c1, c2} None = None First = c1 Teams = {{c1}} Sizes = {1} Most = 2 Open = TRUE Label = "a"
      Range <- Pair
      INVARIANTS Safe Left
      PROPERTY Calm
      """;
  private static final Set<String> PROVED = Set.of("Safe", "Calm");

  @TempDir
  private static Path temp;
  private static Covers covers;

  @BeforeAll
  static void writeTheSpec() throws IOException {
    Files.writeString(temp.resolve("Room.tla"), ROOM);
    Files.writeString(temp.resolve("General.tla"), GENERAL);
    Files.writeString(temp.resolve("Narrow.tla"), NARROW);
    Files.writeString(temp.resolve("Axiom.tla"), NARROW.replace("Narrow", "Axiom").replace("ASSUME", "AXIOM"));
    Files.writeString(temp.resolve("Variants.tla"), VARIANTS);
    Files.writeString(temp.resolve("Proof.cfg"), CONFIG + "CONSTANTS Banned = {c2} Spare = 0 Barred <- IsBanned\n");
    covers = new Covers(temp, temp.resolve("work"));
  }

  private static Optional<String> mismatch(String proof, String config) throws IOException {
    Files.writeString(temp.resolve("Model.cfg"), config);
    return covers.mismatch(new Manifest.Proof(proof, proof, "Proof.cfg", ModelSet.QUICK), PROVED,
        new Manifest.Walk("Model", "room", "Variants", "Model.cfg", ModelSet.QUICK, 1, 1, ""));
  }

  @Test
  void a_proof_applies_to_a_model_that_differs_only_in_constant_values_or_fairness_or_unproved_properties()
      throws IOException {
    assertThat(mismatch("General", """
        SPECIFICATION FairSpec
        CONSTANTS Clients = {a, b, c} None = None First = c Teams = {} Sizes = {3} Most = 0 Open = FALSE Label = "z"
        Left <- Wrong Range <- OtherPair
        INVARIANTS Safe Left Crowded
        """)).isEmpty();
    assertThat(mismatch("General", CONFIG.replace("SPECIFICATION Spec", "INIT Init NEXT Next"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`',
      textBlock = """
          SPECIFICATION Spec ; INIT Crowded NEXT Next   ; the initial predicate is not the one that was proved
          Most = 2 ; Most = 2 Enter <- Rush ; the next-state relation is not the one that was proved: Enter (
          Most = 2           ; Most = 2 Barred <- IsFirst ; Barred (General.tla, line 5) differs
          Most = 2 ; Most = 2 Alone <- Swapped ; Safe is not the one that was proved: Alone (Room.tla, line 11)
          Most = 2           ; Most = 2 Calm <- Never   ; Calm is not the one that was proved
          INVARIANTS         ; PROPERTIES               ; is a state predicate under PROPERTY
          Most = 2           ; Most = "two"             ; takes Most to be a natural number, but it is "two"
          Most = 2           ; Most <- MinusOne         ; takes Most to be a natural number, but it is -1
          {c1, c2}           ; {c1, 2}                  ; takes Clients to be a set of model values
          {c1, c2}           ; {c1, None}               ; takes Clients to be a set of model values other than {None}
          None = None        ; None = c1                ; takes None to be the model value None, but it is c1
          First = c1         ; First = c3               ; takes First to be an element of Clients, but it is c3
          {{c1}}             ; {{c3}}                   ; takes Teams to be a set of subsets of Clients
          {1}                ; {c1}                     ; takes Sizes to be a set of integers
          TRUE               ; 1                        ; takes Open to be a boolean
          "a"                ; c1                       ; takes Label to be a string
          <- Pair            ; <- Triple                ; an element of (Int \\X Int), but it is <<1, 2, 3>>
          <- Pair            ; <- Flags                 ; takes Range to be an element of (Int \\X Int)
          <- Pair            ; = 1                      ; takes Range to be an element of (Int \\X Int), but it is 1
          """)
  @Tag("slow")
  void a_proof_does_not_apply_to_a_model_with_a_different_definition_or_constant_type(String old, String forged,
      String reason)
      throws IOException {
    assertThat(mismatch("General", CONFIG.replace(old, forged)).orElseThrow()).contains(reason);
  }

  @Test
  void tlc_checks_the_constants_of_a_model_against_the_extra_assumptions_of_its_proof() throws IOException {
    assertThat(mismatch("Narrow", CONFIG)).isEmpty();
    String small = CONFIG.replace("Most = 2", "Most = 1");
    assertThat(mismatch("Narrow", small).orElseThrow()).contains("module Narrow", "is false for the constants");
    assertThat(mismatch("Narrow", small + "CONSTANT Floor <- Zero\n").orElseThrow())
        .contains("changes the meaning of an assumption (Narrow.tla, line 3)");
    assertThat(mismatch("Axiom", small).orElseThrow()).startsWith("Axiom.tla has an AXIOM");
  }
}
