package dev.rollcall.tools.operate;

import dev.rollcall.doctor.Defect;
import dev.rollcall.doctor.Examination;
import dev.rollcall.doctor.Removal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats defects as text and as JSON. {@code doctor --help} lists the JSON fields. */
public final class DoctorReport {
  private DoctorReport() {}

  public static List<String> lines(String cluster, Examination examination) {
    List<String> lines = new ArrayList<>();
    for (Defect defect : examination.defects()) {
      lines.add(kind(defect) + "  " + defect.path());
      lines.add("  what   " + defect.problem());
      lines.add("  to do  " + defect.advice());
    }
    lines.add(summary(cluster, examination));
    return lines;
  }

  /** Returns a line with the number of defects. */
  public static String summary(String cluster, Examination examination) {
    return "Cluster " + cluster + ": " + examination.entries() + (examination.entries() == 1 ? " entry" : " entries")
        + " read, " + counts(examination.defects());
  }

  private static String counts(List<Defect> defects) {
    if (defects.isEmpty()) {
      return "no defects.";
    }
    Map<String, Long> counts =
        defects.stream().collect(Collectors.groupingBy(DoctorReport::kind, LinkedHashMap::new, Collectors.counting()));
    long removable = defects.stream().filter(Defect::removable).count();
    return defects.size() + (defects.size() == 1 ? " defect (" : " defects (")
        + counts.entrySet().stream().map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", "))
        + "), " + removable + " of them removable.";
  }

  private static String kind(Defect defect) {
    return defect.kind().name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the report as one line of ASCII JSON.
   *
   * @param removals the outcome for each defect whose removal was attempted
   */
  public static String json(String cluster, Instant now, Examination examination, Map<Defect, Removal> removals) {
    return JsonLine.of(JsonLine.object("cluster", cluster, "time", now.truncatedTo(ChronoUnit.MILLIS).toString(),
        "entries", examination.entries(),
        "defects", examination.defects().stream().map(defect -> JsonLine.object(
            "kind", kind(defect), "key", defect.path(), "problem", defect.problem(), "advice", defect.advice(),
            "removable", defect.removable(), "removal",
            Optional.ofNullable(removals.get(defect)).map(removal -> removal.name().toLowerCase(Locale.ROOT))))
            .toList()));
  }
}
