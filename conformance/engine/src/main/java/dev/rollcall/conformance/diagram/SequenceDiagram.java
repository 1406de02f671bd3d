package dev.rollcall.conformance.diagram;

import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders a trace as a PlantUML sequence diagram: a lifeline per process, and a note with each step's changes. */
public final class SequenceDiagram {
  /** Matches possible PlantUML markup: unusual characters, repeated punctuation and leading punctuation. */
  private static final Pattern MARKUP =
      Pattern.compile("[^A-Za-z0-9 .,:;()\\[\\]{}>=-]|([.,:;()\\[\\]{}>=-])\\1+|^\\W");

  private SequenceDiagram() {}

  public static String of(Trace trace) {
    Processes processes = Processes.of(trace);
    StringBuilder text = new StringBuilder("@startuml\nhide footbox\n");
    text.append("title ").append(escaped(trace.header().notes().getOrDefault("story", trace.header().model())))
        .append('\n');
    for (String process : processes.names()) {
      text.append("participant \"").append(escaped(process)).append("\" as ").append(lifeline(processes, process))
          .append('\n');
    }
    for (TraceState step : trace.states().subList(1, trace.states().size())) {
      List<String> actors = processes.actors(step).stream().map(process -> lifeline(processes, process)).toList();
      String label = escaped(step.index() + ". " + processes.label(step));
      if (actors.isEmpty()) {
        List<String> over =
            processes.mentioned(step).stream().map(process -> lifeline(processes, process)).toList();
        // PlantUML accepts a note over at most two named lifelines.
        text.append(over.isEmpty() || over.size() > 2 ? "hnote across" : "hnote over " + String.join(", ", over))
            .append(" : ").append(label).append('\n');
        continue;
      }
      text.append(actors.get(0)).append(" -> ").append(actors.get(Math.min(1, actors.size() - 1))).append(" : ")
          .append(label).append('\n');
      List<String> changes = Difference.changes(trace.states().get(step.index() - 1).vars(), step.vars());
      if (!changes.isEmpty()) {
        text.append("note right\n");
        changes.forEach(change -> text.append(escaped(change)).append('\n'));
        text.append("end note\n");
      }
    }
    return text.append("@enduml\n").toString();
  }

  private static String lifeline(Processes processes, String process) {
    return "p" + processes.names().indexOf(process);
  }

  /** Replaces possible PlantUML markup with Unicode escapes. */
  private static String escaped(String text) {
    return MARKUP.matcher(text).replaceAll(found -> found.group().codePoints()
        .mapToObj(point -> String.format(Locale.ROOT, "<U+%04X>", point)).collect(Collectors.joining()));
  }
}
