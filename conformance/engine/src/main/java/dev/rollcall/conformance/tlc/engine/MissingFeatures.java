package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Download;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the errors of a spec that needs TLC 1.8.0 or the Community Modules. Each method returns the remedy to
 * append to the error's message, which is empty if there is none.
 */
final class MissingFeatures {
  private static final Pattern COMMUNITY_MODULE = Pattern.compile("(BagsExt|Bitwise|CBOR|Combinatorics|CSV"
      + "|DifferentialEquations|DyadicRationals|FiniteSetsExt|Folds|Functions|Graphs|GraphViz|HTML|IOUtils|Quorum"
      + "|Relation|SequencesExt|ShiViz|Statistics|SVG|UndirectedGraphs|VectorClocks)(Theorems)?"
      + "|(Function|Graph)Theorems");
  private static final Pattern STANDARD_MODULE = Pattern.compile("TLCExt|Json");
  /**
   * The code points of TLA+'s symbols: a few single ones, and the blocks from letterlike symbols to operators. In an
   * ASCII locale, an older TLC reads each of them as U+FFFD.
   */
  private static final Pattern UNICODE_SYMBOL =
      Pattern.compile("the character U\\+(00AC|00D7|00F7|2016|202[56]|203C|2047|207A|2[1-9A]\\p{XDigit}{2}|FFFD) "
          + "\\(.*\\) is not allowed here");
  private static final Pattern REGISTER =
      Pattern.compile("TLCGet\\((generated|stats|config|revision|spec|action|all|all:named|s:.*|-D.*)\\) was undefined"
          + "|argument of TLCSet should be a nonnegative integer, but instead it is:\\s+\"(s:|-D)");

  private MissingFeatures() {}

  static String ofModule(String module) {
    if (COMMUNITY_MODULE.matcher(module).matches()) {
      String origin = "\n" + module + " is one of the TLA+ Community Modules, which are not bundled";
      return TlcVersion.isBefore180()
          ? origin + ", and need TLC 1.8.0:" + Download.instructions(List.of(Download.TLC, Download.COMMUNITY_MODULES))
          : origin + ":" + Download.instructions(List.of(Download.COMMUNITY_MODULES));
    }
    return STANDARD_MODULE.matcher(module).matches() ? newerTlc("The standard module " + module + " needs") : "";
  }

  static String ofSyntaxError(String message) {
    return UNICODE_SYMBOL.matcher(message).find() ? newerTlc("The Unicode symbols of TLA+ need") : "";
  }

  static String ofEvaluationError(String message) {
    return REGISTER.matcher(message).find() ? newerTlc("This argument of TLCGet or TLCSet needs") : "";
  }

  /** Completes a sentence, such as "X needs", with the release and the commands that use it. */
  static String newerTlc(String beginning) {
    return TlcVersion.isBefore180() ? "\n" + beginning + " TLC 1.8.0:" + Download.instructions(List.of(Download.TLC))
        : "";
  }
}
