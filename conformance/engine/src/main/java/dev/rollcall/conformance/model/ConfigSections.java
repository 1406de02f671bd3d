package dev.rollcall.conformance.model;

import dev.rollcall.conformance.tlc.ConfigFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The parsed sections of a TLC configuration. A configuration that extends another one is built by changing the
 * sections of its base. Not thread-safe.
 */
final class ConfigSections {
  private static final String WITHOUT = "WITHOUT";
  private static final String CONSTANTS = "CONSTANTS";
  private static final Map<String, String> SYNONYMS = Map.of("CONSTANT", CONSTANTS, "INVARIANT", "INVARIANTS",
      "PROPERTY", "PROPERTIES", "CONSTRAINTS", "CONSTRAINT", "ACTION_CONSTRAINTS", "ACTION_CONSTRAINT");
  /** Sections whose entries accumulate when the keyword is repeated. Any other section is replaced. */
  private static final Set<String> LISTS = Set.of("CONSTRAINT", "ACTION_CONSTRAINT", "INVARIANTS", "PROPERTIES");
  private static final Set<String> SINGLE_VALUES =
      Set.of("SPECIFICATION", "INIT", "NEXT", "SYMMETRY", "VIEW", "ALIAS", "CHECK_DEADLOCK");
  private static final List<String> ORDER = List.of("SPECIFICATION", "INIT", "NEXT", CONSTANTS, "CONSTRAINT",
      "ACTION_CONSTRAINT", "SYMMETRY", "VIEW", "INVARIANTS", "PROPERTIES");
  private static final Pattern STRING_OR_ASSIGNMENT =
      Pattern.compile("\"[^\"]*+\"|([\\w!]++ ?\\([^()]*+\\)|[\\w!\\\\]++|[^\\w\\s]++(?= <-)) ?(?:=|<-)");

  /** The text of each entry, keyed by section keyword and then by the name of the constant or definition. */
  private final Map<String, Map<String, String>> sections = new LinkedHashMap<>();

  ConfigSections() {
    ORDER.forEach(keyword -> sections.put(keyword, new LinkedHashMap<>()));
  }

  /** Returns the entries of a plain configuration, by section keyword and name. */
  static Map<String, Map<String, String>> of(String text) {
    ConfigSections parsed = new ConfigSections();
    parsed.apply(text);
    return parsed.sections;
  }

  /** Returns the name under which the entries after a word are kept, or empty if the word begins no section. */
  static Optional<String> sectionOf(String word) {
    return Optional.of(SYNONYMS.getOrDefault(word, word))
        .filter(_ -> word.equals(WITHOUT) || ConfigFile.isKeyword(word));
  }

  /**
   * Applies the sections of a configuration text, in order.
   *
   * @throws IllegalArgumentException if the text is malformed, or removes an entry that does not exist
   */
  void apply(String text) {
    String keyword = "";
    List<String> words = new ArrayList<>();
    for (String word : ConfigFile.words(text)) {
      boolean isRemovedSection = keyword.equals(WITHOUT) && words.isEmpty() && ConfigFile.isKeyword(word);
      if (!isRemovedSection && (word.equals(WITHOUT) || ConfigFile.isKeyword(word))) {
        apply(keyword, words);
        keyword = SYNONYMS.getOrDefault(word, word);
        words.clear();
      } else {
        words.add(word);
      }
    }
    apply(keyword, words);
  }

  private void apply(String keyword, List<String> words) {
    if (keyword.isEmpty()) {
      if (!words.isEmpty()) {
        throw new IllegalArgumentException("expected a keyword such as CONSTANTS before " + words.get(0));
      }
    } else if (keyword.equals(WITHOUT)) {
      words.forEach(this::remove);
    } else if (keyword.equals(CONSTANTS)) {
      assign(String.join(" ", words));
    } else {
      Map<String, String> section = sections.computeIfAbsent(keyword, _ -> new LinkedHashMap<>());
      if (!LISTS.contains(keyword)) {
        section.clear();
      }
      words.forEach(name -> section.put(name, name));
    }
  }

  /**
   * Rejects extra words after the value of a constant or a section. A misspelt keyword and the properties under it
   * would be parsed as such words, and a configuration that overrides the value would silently drop them.
   */
  void requireSeparateEntries() {
    sections.forEach((keyword, entries) -> {
      if (keyword.equals(CONSTANTS)) {
        entries.values().forEach(ConfigSections::requireOneValue);
      } else if (SINGLE_VALUES.contains(keyword)) {
        requireOneValue(String.join(" ", entries.values()));
      }
    });
  }

  private static void requireOneValue(String entry) {
    List<String> words = ConfigFile.words(entry);
    for (int i = 1; i < words.size(); i++) {
      if (words.get(i - 1).matches(".*[\\w}\"]") && words.get(i).matches("\\w.*")) {
        throw new IllegalArgumentException("unexpected " + words.get(i) + " after " + words.get(i - 1)
            + "; look for a misspelt keyword, or a missing = or comma");
      }
    }
  }

  private void remove(String name) {
    String key = SYNONYMS.getOrDefault(name, name);
    boolean wasThere = false;
    for (Map.Entry<String, Map<String, String>> section : sections.entrySet()) {
      Set<String> names = section.getValue().keySet();
      wasThere |= names.removeIf(entry -> section.getKey().equals(key) || entry.equals(name));
    }
    if (!wasThere) {
      throw new IllegalArgumentException("WITHOUT " + name + ": its base has no " + name + "; delete that word");
    }
  }

  /** Assigns constants. An overridden one keeps its position, because TLC orders model values by first occurrence. */
  private void assign(String text) {
    List<MatchResult> names =
        STRING_OR_ASSIGNMENT.matcher(text).results().filter(found -> found.group(1) != null).toList();
    if (!text.isEmpty() && (names.isEmpty() || names.get(0).start() > 0)) {
      throw new IllegalArgumentException("expected Name = value or Name <- Definition after CONSTANTS, not " + text);
    }
    for (int i = 0; i < names.size(); i++) {
      int end = i + 1 < names.size() ? names.get(i + 1).start() : text.length();
      sections.computeIfAbsent(CONSTANTS, _ -> new LinkedHashMap<>())
          .put(names.get(i).group(1), text.substring(names.get(i).start(), end).strip());
    }
  }

  /** Returns a plain configuration for TLC. */
  String text() {
    StringBuilder text = new StringBuilder();
    sections.forEach((keyword, entries) -> {
      if (!Set.of(CONSTANTS, "INVARIANTS", "PROPERTIES").contains(keyword)) {
        entries.values().forEach(entry -> text.append(keyword).append(' ').append(entry).append('\n'));
      } else if (!entries.isEmpty()) {
        text.append(keyword).append("\n  ").append(String.join("\n  ", entries.values())).append('\n');
      }
    });
    return text.toString();
  }
}
