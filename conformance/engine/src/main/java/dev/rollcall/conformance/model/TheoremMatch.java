package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.Theorem;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Matches theorems with the properties that were checked in one TLC configuration, by their names. Immutable.
 *
 * <p>A configuration is evidence for a conclusion of {@code Hypotheses /\ Spec => Properties} if its constants satisfy
 * the hypotheses, and it checks the conclusion without overriding its name. It must also check the same behaviours:
 * either its SPECIFICATION is {@code Spec} or a conjunct of it, or its INIT and NEXT are those of {@code Spec}.
 * Overrides of other names are allowed, and are treated as bounds of the model.
 */
public final class TheoremMatch {
  private final Map<String, Map<String, String>> sections;
  private final Set<String> established = new HashSet<>();

  /**
   * @param config the text of the configuration
   * @param checked the properties that hold in it
   */
  public TheoremMatch(String config, Collection<String> checked) {
    this.sections = ConfigSections.of(config);
    names("PROPERTIES").stream().filter(checked::contains).forEach(established::add);
    names("INVARIANTS").stream().filter(checked::contains).map(Theorem::always).forEach(established::add);
  }

  /** Returns whether all conclusions were checked. The theorem must have been read with this configuration. */
  public boolean checks(Theorem theorem) {
    return !theorem.hypotheses().contains(false) && conclusions(theorem).equals(theorem.conclusions());
  }

  /** Returns the conclusions that were checked for the theorem's specification, regardless of its hypotheses. */
  public List<String> conclusions(Theorem theorem) {
    Set<String> premises = theorem.premises();
    boolean hasSameSpec = names("SPECIFICATION").stream().anyMatch(premises::contains)
        || (names("INIT").stream().anyMatch(premises::contains)
            && names("NEXT").stream().map(Theorem::always).anyMatch(premises::contains));
    return hasSameSpec ? theorem.conclusions().stream().filter(established::contains).toList() : List.of();
  }

  /** Returns the names in a section, except those that the configuration overrides. */
  private Set<String> names(String section) {
    Set<String> overridden = sections.getOrDefault("CONSTANTS", Map.of()).keySet();
    return sections.getOrDefault(section, Map.of()).keySet().stream().filter(name -> !overridden.contains(name))
        .collect(Collectors.toSet());
  }
}
