package dev.rollcall.conformance.prove.report;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.prove.CrossCheck;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a proof may leave a property to TLC. It may if the manifest lists the property under {@code left}, or
 * if the property is temporal, has no counterexample to induction, and TLC has checked it in the whole model. That is
 * not enough for an invariant, which may be false for other constants. Immutable.
 */
public final class LeftProperties {
  private static final String LIST = "\"left\" in " + Manifest.FILE;

  private final Manifest.Proof entry;
  private final TlcRun run;
  private final boolean hasManifest;

  private LeftProperties(Manifest.Proof entry, TlcRun run, boolean hasManifest) {
    this.entry = entry;
    this.run = run;
    this.hasManifest = hasManifest;
  }

  public static LeftProperties inManifest(Manifest.Proof entry, TlcRun run) {
    return new LeftProperties(entry, run, true);
  }

  /** Returns the rule for a single module, which has no list and must prove at least one property. */
  public static LeftProperties withoutManifest(Manifest.Proof entry, TlcRun run) {
    return new LeftProperties(entry, run, false);
  }

  /**
   * A reason to fail a proof that otherwise holds.
   *
   * @param suggestsWaiver whether the text advises leaving the property to TLC
   */
  public record Mismatch(String text, boolean suggestsWaiver) {}

  /** Returns the properties that the proof leaves to TLC although the manifest does not list them. */
  public List<Property> unlisted(Proof proof) {
    return proof.properties().stream().filter(property -> property.status() == Status.LEFT)
        .filter(property -> !entry.left().contains(property.name())).toList();
  }

  /** Returns why a cross-checked proof fails although it {@linkplain Proof#holds holds}; empty if it does not hold. */
  public List<Mismatch> mismatches(Proof proof) {
    if (!proof.holds()) {
      return List.of();
    }
    List<Mismatch> mismatches = new ArrayList<>();
    List<Property> unlisted = unlisted(proof);
    if (!unlisted.isEmpty()) {
      Spec spec = Tlc.read(run);
      unlisted.forEach(property -> refusal(property, proof, spec).ifPresent(mismatches::add));
    }
    listedButProved(proof).filter(name -> !proof.optional().contains(name))
        .forEach(name -> mismatches.add(new Mismatch(provedNow(name), false)));
    if (!hasManifest && mismatches.isEmpty() && proved(proof).findAny().isEmpty()) {
      mismatches.add(new Mismatch(entry.name() + ": nothing is proved; add an invariant to " + entry.cfg(), false));
    }
    return List.copyOf(mismatches);
  }

  /**
   * Returns a note for each optional property that was proved although the manifest leaves it to TLC. This mismatch is
   * not a failure, because an optional property does not require a proof.
   */
  public List<String> notes(Proof proof) {
    return !proof.holds() ? List.of()
        : listedButProved(proof).filter(proof.optional()::contains).map(this::provedNow).toList();
  }

  private Optional<Mismatch> refusal(Property property, Proof proof, Spec spec) {
    String name = property.name();
    // A keyword such as POSTCONDITION has no definition. Like liveness, it is a claim about the whole model.
    Optional<Symbol> definition = Stream.concat(spec.invariants().stream(), spec.properties().stream())
        .filter(symbol -> symbol.name().equals(name)).findFirst();
    boolean isModelEnough = definition.map(LeftProperties::isTemporal).orElse(true)
        && proof.leftGaps().stream().noneMatch(gap -> gap.property().equals(name));
    if (isModelEnough && proof.crossCheck().result() == CrossCheck.Result.COMPLETE) {
      return Optional.empty();
    }
    String unproved = entry.name() + ": " + name + " is not proved, because it " + property.reason();
    String subject = name + definition.map(symbol -> " (" + symbol.body().at() + ")").orElse("");
    String waiver = hasManifest ? "add it to " + LIST
        : "move it from " + entry.cfg() + " to a configuration that you only model-check";
    if (isModelEnough) {
      return Optional.of(new Mismatch(unproved + ", and TLC has checked only a part of the model. Choose constants for "
          + "which TLC can finish checking " + subject + ", or " + waiver, true));
    }
    boolean mayBeFalse = proof.optional().contains(name)
        && GapReport.shown(entry, proof).stream().anyMatch(gap -> gap.verdict() == Proof.Verdict.CONFIRMED);
    return Optional.of(mayBeFalse
        ? new Mismatch(unproved + ". Correct the specification or " + subject
            + ", or add an invariant that excludes the counterexample to induction", false)
        : new Mismatch(unproved + ". Rewrite " + subject + ", or " + waiver, true));
  }

  /** {@code []P} for a state predicate is an invariant, although it stands under PROPERTY. */
  private static boolean isTemporal(Symbol property) {
    return ProofGoal.ofBehavior(property).stream()
        .anyMatch(goal -> goal.kind() == ProofGoal.Kind.STEP || goal.kind() == ProofGoal.Kind.LIVENESS);
  }

  private static Stream<String> proved(Proof proof) {
    return proof.properties().stream().filter(property -> property.status() == Status.PROVED).map(Property::name);
  }

  private Stream<String> listedButProved(Proof proof) {
    return proved(proof).filter(entry.left()::contains);
  }

  private String provedNow(String name) {
    return entry.name() + ": " + name + " is proved now; remove it from " + LIST;
  }
}
