package dev.rollcall.tools.journal;

import dev.rollcall.protocol.schema.Change;
import dev.rollcall.protocol.schema.SharedSettings;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the values of the {@code votes} setting that a journal records. There are several if the cluster was
 * restarted with another value. The specification has a single value, so it may then reject a correct journal. Not
 * thread-safe.
 */
public final class RecordedVotes {
  private final SortedSet<Integer> values = new TreeSet<>();

  /** Adds the values that these changes record for live nodes. */
  void add(List<Change> changes) {
    changes.stream().flatMap(change -> change instanceof Change.OfRecord of ? of.record().stream() : Stream.empty())
        .filter(record -> record.state().isAlive()).flatMap(record -> record.settings().stream())
        .map(SharedSettings::votes).forEach(values::add);
  }

  Optional<Integer> lowest() {
    return values.stream().findFirst();
  }

  /** Returns a sentence that names the values, if there are several. */
  Optional<String> change() {
    return values.size() < 2 ? Optional.empty()
        : Optional.of("The votes setting changed: the journal records the values "
            + values.headSet(values.last()).stream().map(String::valueOf).collect(Collectors.joining(", ")) + " and "
            + values.last() + ".");
  }

  /** Explains why a rejection is not a violation, if there are several values. */
  Optional<String> inconclusiveRejection() {
    return change().map(change -> change + " The specification has a single value, so this rejection does not show "
        + "a violation. Validate a journal that starts after the change: begin a new file with 'journal --snapshot', "
        + "or follow the cluster with 'validate --cluster'.");
  }
}
