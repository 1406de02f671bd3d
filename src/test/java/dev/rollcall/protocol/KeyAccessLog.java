package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.KeyRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Collects the keys that steps read and write, and compares them with a file. An additional read matters because it can
 * cause new conflicts.
 */
public final class KeyAccessLog {
  private static final boolean WRITES = System.getProperty("rollcall.footprints.write") != null;
  private static final String WITHOUT = "reads without:";

  private final Path file;
  private final SortedMap<String, KeyAccess> steps = new TreeMap<>();

  private record KeyAccess(Set<String> conflicting, Set<String> without, Set<String> writes) {
    @Override
    public String toString() {
      return line("reads in conflict:", conflicting) + line(WITHOUT, without) + line("writes:", writes);
    }

    private static String line(String label, Set<String> keys) {
      return keys.isEmpty() ? "" : "  " + label + " " + String.join(" ", keys) + "\n";
    }
  }

  /** @param file the name of the file in {@code src/test/resources/footprints} */
  public KeyAccessLog(String file) {
    this.file = Path.of("test", "resources", "footprints", file);
  }

  /** @param name names a key or range by its role, such as {@code nodes/self} */
  public void add(String step, RecordingStore recorded, Function<KeyRange, String> name) {
    KeyAccess footprint =
        steps.computeIfAbsent(step, s -> new KeyAccess(new TreeSet<>(), new TreeSet<>(), new TreeSet<>()));
    recorded.conflictingReads.forEach(range -> footprint.conflicting.add(name.apply(range)));
    recorded.snapshotReads.forEach(range -> footprint.without.add(name.apply(range)));
    recorded.writes.forEach(range -> footprint.writes.add(name.apply(range)));
    // Omit single keys that a range read already covers.
    Set<String> whole = footprint.conflicting.stream().filter(key -> key.endsWith("/*"))
        .map(key -> key.substring(0, key.length() - 1)).collect(Collectors.toSet());
    footprint.conflicting.removeIf(key -> !key.endsWith("/*") && whole.stream().anyMatch(key::startsWith));
  }

  /** Asserts that the table which is generated from the witness traces has each read conflict and write. */
  public void assertIsWithinGeneratedTable() throws IOException {
    if (WRITES) {
      // The table is outdated until ConflictRangesTest of rollcall-tools, a later module, has rewritten it.
      return;
    }
    Set<String> listed = accesses(Files.readString(file));
    assertThat(accesses(text())).isNotEmpty().filteredOn(access -> !access.contains(WITHOUT))
        .filteredOn(access -> !listed.contains(access) && !listed.contains(access.replaceFirst("/.*", "/*")))
        .as("not in %s; run scripts/verify --quick --accept, with a witness in which the action does that", file)
        .isEmpty();
  }

  /** Splits a table into entries such as "NodeForget writes: nodes/target". */
  private static Set<String> accesses(String table) {
    Set<String> accesses = new TreeSet<>();
    String step = "";
    for (String line : table.lines().toList()) {
      if (line.startsWith(" ")) {
        String[] labelAndKeys = line.strip().split(": ");
        for (String key : labelAndKeys[1].split(" ")) {
          accesses.add(step + " " + labelAndKeys[0] + ": " + key);
        }
      } else {
        step = line;
      }
    }
    return accesses;
  }

  private String text() {
    return steps.entrySet().stream().map(step -> step.getKey() + "\n" + step.getValue())
        .collect(Collectors.joining("\n"));
  }

  /** Asserts that the file has exactly these accesses. {@code -Drollcall.footprints.write} updates it. */
  public void assertMatchesGoldenFile() throws IOException {
    String found = text();
    if (WRITES) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, found);
    }
    assertThat(found).as("keys accessed by steps; to accept a change, -Drollcall.footprints.write updates %s", file)
        .isEqualTo(Files.readString(file));
  }
}
