package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class JUnitReportTest {
  @TempDir
  private Path temp;

  private Document write(Verdict verdict) throws Exception {
    Path file = temp.resolve("junit.xml");
    JUnitReport.write(verdict, file);
    return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
  }

  private static List<Element> elements(Document report, String name) {
    NodeList found = report.getElementsByTagName(name);
    return IntStream.range(0, found.getLength()).mapToObj(i -> (Element) found.item(i)).toList();
  }

  private static String caseOf(Element failure) {
    Element testcase = (Element) failure.getParentNode();
    return testcase.getAttribute("classname") + " " + testcase.getAttribute("name");
  }

  @Test
  void each_stage_becomes_a_junit_suite_and_each_result_a_test_case() throws Exception {
    Document report = write(Verdicts.verified());
    assertThat(elements(report, "testsuite")).extracting(suite -> suite.getAttribute("name")).containsExactly(
        "proofs", "models", "witnesses", "walks", "explorations", "replays", "spec-mutants", "production-mutants");
    assertThat(elements(report, "testcase")).hasSize(1 + 2 + 2 + 1 + 2 + 3 + 5 + 1);
    assertThat(elements(report, "failure")).isEmpty();
    assertThat(elements(report, "skipped")).extracting(JUnitReportTest::caseOf)
        .containsExactly("rollcall.replays OtherStore");
  }

  @Test
  void every_problem_appears_as_a_junit_failure_with_its_message() throws Exception {
    Document report = write(Verdicts.failed());
    List<Element> failures = elements(report, "failure");
    assertThat(failures).extracting(JUnitReportTest::caseOf).containsExactly("rollcall.proofs Cluster",
        "rollcall.models Large", "rollcall.witnesses Also", "rollcall.explorations Large",
        "rollcall.replays walks Wander",
        "rollcall.production-mutants Join.a", "rollcall.other suite 'walks' diverges");
    assertThat(failures.get(1).getTextContent()).isEqualTo("model Large: Safe is violated after 7 steps");
    assertThat(failures.get(6).getTextContent()).isEqualTo("suite 'walks' diverges\n\nstep 3: 100% wrong");
  }

  @Test
  void characters_that_are_invalid_in_xml_are_replaced() throws Exception {
    Verdict odd = Verdict.unreadable("quick", 1, "]]> <&\" \u0000\u001b[1m \ud800 \ufffe 🙂");
    assertThat(elements(write(odd), "failure")).singleElement()
        .satisfies(
            failure -> assertThat(failure.getTextContent()).isEqualTo("]]> <&\" \ufffd\ufffd[1m \ufffd \ufffd 🙂"));
  }
}
