package dev.rollcall.conformance.report;

import dev.rollcall.conformance.trace.OutputFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes a verdict as JUnit XML for Jenkins, GitLab and GitHub. Each stage becomes a test suite. Each check, such as a
 * proof, model or mutant, becomes a test case. A problem outside any check gets its own test case.
 */
final class JUnitReport {
  /** Characters that XML 1.0 cannot hold, however they are escaped. */
  private static final String NOT_XML = "[^\\t\\n\\r\\x20-\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]";

  private static final String ELSEWHERE = "failed; see the other failures of this run for the cause";

  /** @param problems the failure messages; empty if the test case passed */
  private record Case(String name, double seconds, List<String> problems, String notRun) {}

  private record Suite(String name, List<Case> cases) {}

  private final Verdict verdict;
  private final List<Suite> suites = new ArrayList<>();
  private final Set<String> unassigned;

  private JUnitReport(Verdict verdict) {
    this.verdict = verdict;
    this.unassigned = new LinkedHashSet<>(verdict.problems());
    add("proofs", verdict.proofs().stream()
        .map(row -> result(row.name(), row.seconds(), row.passed(), "%s (is not|cannot be) proved: ")));
    add("models", verdict.models().stream()
        .map(row -> result(row.name(), row.seconds(), row.passed(), "model %s: ")));
    add("witnesses", verdict.witnesses().stream().map(row -> result(row.name(), 0, row.passed(), "witness %s: ")));
    add("walks", verdict.walks().stream().map(row -> result(row.name(), 0, row.passed(), "walk %s: ")));
    add("explorations", verdict.explorations().stream()
        .map(row -> result(row.name(), 0, row.passed(), "the implementation diverges from model %s(:| as well)")));
    add("replays", Stream.concat(
        verdict.suites().stream().map(row -> result(row.name(), row.seconds(), row.passed(), ".*suite '%s'")),
        verdict.notRun().stream().map(part -> new Case(part.name(), 0, List.of(), part.reason()))));
    add("simulations", verdict.simulations().stream()
        .map(row -> result(row.name(), row.seconds(), row.passed(), "%s: ")));
    add("spec-mutants", verdict.specMutants().stream()
        .map(row -> result(row.name(), 0, row.killed(), "spec mutant %s ")));
    add("production-mutants", verdict.productionMutants().stream()
        .map(row -> result(row.name(), 0, row.killed(), "implementation mutant %s ")));
    add("left-out", verdict.scope().leftOut().stream().map(part -> new Case(part, 0, List.of(), "not selected")));
    add("other", unassigned.stream().map(problem -> new Case(firstLine(problem), 0, List.of(problem), "")));
  }

  static void write(Verdict verdict, Path file) throws IOException {
    OutputFiles.requireReplaceable(file, "<testsuites name=\"rollcall ");
    try (OutputStream out = Files.newOutputStream(file)) {
      XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(out, "UTF-8");
      new JUnitReport(verdict).write(xml);
      xml.close();
    } catch (XMLStreamException e) {
      throw new IOException("cannot write " + file, e);
    }
  }

  private void add(String name, Stream<Case> cases) {
    List<Case> all = cases.toList();
    if (!all.isEmpty()) {
      suites.add(new Suite(name, all));
    }
  }

  /**
   * @param about a regular expression for the start of this test case's failure messages; {@code %s} stands for the
   *     test case's name
   */
  private Case result(String name, double seconds, boolean passed, String about) {
    Pattern isAboutIt = Pattern.compile(about.formatted(Pattern.quote(name)), Pattern.DOTALL);
    List<String> problems = passed ? List.of()
        : verdict.problems().stream().filter(problem -> isAboutIt.matcher(problem).lookingAt()).toList();
    problems.forEach(unassigned::remove);
    return new Case(name, seconds, passed || !problems.isEmpty() ? problems : List.of(ELSEWHERE), "");
  }

  private void write(XMLStreamWriter xml) throws XMLStreamException {
    xml.writeStartDocument("UTF-8", "1.0");
    xml.writeStartElement("testsuites");
    xml.writeAttribute("name", xmlText("rollcall " + verdict.extent()));
    xml.writeAttribute("time", seconds(verdict.seconds()));
    for (Suite suite : suites) {
      xml.writeCharacters("\n");
      xml.writeStartElement("testsuite");
      xml.writeAttribute("name", suite.name());
      xml.writeAttribute("tests", "" + suite.cases().size());
      xml.writeAttribute("failures", "" + suite.cases().stream().filter(c -> !c.problems().isEmpty()).count());
      xml.writeAttribute("errors", "0");
      xml.writeAttribute("skipped", "" + suite.cases().stream().filter(c -> !c.notRun().isEmpty()).count());
      xml.writeAttribute("time", seconds(suite.cases().stream().mapToDouble(Case::seconds).sum()));
      for (Case each : suite.cases()) {
        write(xml, suite.name(), each);
      }
      xml.writeEndElement();
    }
    xml.writeEndDocument();
  }

  private static void write(XMLStreamWriter xml, String suite, Case result) throws XMLStreamException {
    xml.writeCharacters("\n  ");
    xml.writeStartElement("testcase");
    // GitLab shows the classname as the suite; Jenkins splits it into package and class.
    xml.writeAttribute("classname", "rollcall." + suite);
    xml.writeAttribute("name", xmlText(result.name()));
    xml.writeAttribute("time", seconds(result.seconds()));
    if (!result.notRun().isEmpty()) {
      xml.writeEmptyElement("skipped");
      xml.writeAttribute("message", xmlText(result.notRun()));
    } else if (!result.problems().isEmpty()) {
      // Join all problems into one failure element, because GitLab shows only the first.
      xml.writeStartElement("failure");
      xml.writeAttribute("message", xmlText(firstLine(result.problems().get(0))));
      xml.writeCharacters(xmlText(String.join("\n\n", result.problems())));
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }

  private static String firstLine(String problem) {
    return problem.lines().findFirst().orElse("");
  }

  private static String xmlText(String text) {
    return text.replaceAll(NOT_XML, "\uFFFD");
  }

  private static String seconds(double seconds) {
    return String.format(Locale.ROOT, "%.3f", seconds);
  }
}
