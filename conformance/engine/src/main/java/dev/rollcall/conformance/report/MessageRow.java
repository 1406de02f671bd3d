package dev.rollcall.conformance.report;

import dev.rollcall.conformance.tlc.TlcMessage;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A warning or a printed value in a {@link Verdict}.
 *
 * @param kind {@code warning} or {@code output}
 * @param sources the models, walks and proofs in which it occurred
 */
public record MessageRow(String kind, String text, List<String> sources) {
  private static final int MAX_NAMES = 3;

  public MessageRow {
    sources = List.copyOf(sources);
  }

  /** Returns one row per distinct message, given the messages of each model, walk or proof. */
  public static List<MessageRow> of(Map<String, List<TlcMessage>> bySource) {
    Map<TlcMessage, Set<String>> sources = new LinkedHashMap<>();
    bySource.forEach((source, messages) -> messages
        .forEach(message -> sources.computeIfAbsent(message, _ -> new LinkedHashSet<>()).add(source)));
    return sources.entrySet().stream()
        .map(each -> new MessageRow(each.getKey().kind().label(), each.getKey().text(), List.copyOf(each.getValue())))
        .toList();
  }

  static List<MessageRow> warningsOf(List<Verdict.ModelRow> models) {
    Map<String, List<TlcMessage>> byModel = new LinkedHashMap<>();
    models.forEach(row -> byModel.put(row.name(), row.warnings().stream().map(TlcMessage::warning).toList()));
    return of(byModel);
  }

  boolean isWarning() {
    return kind.equals(TlcMessage.Kind.WARNING.label());
  }

  String withSources() {
    return TextLayout.joinFirst(sources, MAX_NAMES) + ": " + text;
  }

  @Override
  public String toString() {
    return kind + ": " + withSources();
  }
}
