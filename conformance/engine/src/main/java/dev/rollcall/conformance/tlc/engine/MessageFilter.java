package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.TlcMessage;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tlc2.output.EC;

/**
 * Decides what a user sees of TLC's output. It lists only what is left out, so that a message of a newer TLC is passed
 * on.
 */
final class MessageFilter {
  /** The code of a newer TLC's warning about a state predicate under PROPERTY. The bundled TLC lacks the constant. */
  private static final int STATE_LEVEL_PROPERTY = 2255;

  /** Progress, statistics, and the state of TLC's own process. */
  private static final Set<Integer> PROGRESS = Set.of(
      EC.TLC_STARTING, EC.TLC_FINISHED, EC.TLC_COMPUTING_INIT, EC.TLC_COMPUTING_INIT_PROGRESS,
      EC.TLC_INIT_GENERATED1, EC.TLC_INIT_GENERATED2, EC.TLC_INIT_GENERATED3, EC.TLC_INIT_GENERATED4,
      EC.TLC_PROGRESS_STATS, EC.TLC_STATS, EC.TLC_SEARCH_DEPTH, EC.TLC_STATE_GRAPH_OUTDEGREE,
      EC.TLC_CHECKING_TEMPORAL_PROPS, EC.TLC_CHECKING_TEMPORAL_PROPS_END, EC.TLC_LIVE_IMPLIED,
      EC.TLC_SANY_START, EC.TLC_SANY_END, EC.TLC_FEATURE_UNSUPPORTED, EC.TLC_ENVIRONMENT_JVM_GC,
      EC.SYSTEM_ERROR_CLEANING_POOL, EC.TLC_MODULE_VALUE_JAVA_METHOD_OVERRIDE_LOADED,
      EC.TLC_DISTRIBUTED_WORKER_REGISTERED, EC.TLC_DISTRIBUTED_WORKER_DEREGISTERED, EC.TLC_DISTRIBUTED_WORKER_LOST);

  /** What the engine reports itself: the verdict with its trace and location, and what it may refuse. */
  private static final Set<Integer> REPLACED = Set.of(
      EC.TLC_SUCCESS, EC.TLC_BEHAVIOR_UP_TO_THIS_POINT, EC.TLC_COUNTER_EXAMPLE, EC.TLC_STATE_PRINT1,
      EC.TLC_STATE_PRINT2, EC.TLC_STATE_PRINT3, EC.TLC_BACK_TO_STATE, EC.TLC_NESTED_EXPRESSION,
      EC.TLC_FEATURE_LIVENESS_CONSTRAINTS, EC.TLC_SUBSCRIPT_CONTAIN_NO_STATE_VAR, STATE_LEVEL_PROPERTY);

  private static final Pattern WARNING = Pattern.compile("Warning: |(?=TLC Bug: )");
  private static final String OPTION_HINT = "(Use the -nowarning option to disable this warning.)";

  /** What separates the parser's warnings: its progress, its headings, and two empty lines. */
  private static final Pattern PARSER_SEPARATOR = Pattern.compile("(?m)"
      + "^(Parsing (file|module)|Semantic (processing|errors)|Linting of|\\*\\*\\* Warnings:).*"
      + "|^Warnings \\(\\p{Nd}+\\).*" // The count is in the digits of the user's locale.
      + "|^!! WARNING: |\\R\\R\\R");

  /** The parser's warnings about checksums, which {@link PlusCalTranslation} replaces. */
  private static final Pattern CHECKSUMS = Pattern.compile("(PlusCal algorithm|TLA\\+ translation) in module ");

  private MessageFilter() {}

  static boolean isLeftOut(int code) {
    return PROGRESS.contains(code) || REPLACED.contains(code);
  }

  /** Converts the text of a coded message that is not an error. */
  static TlcMessage ofTlc(String text) {
    Matcher warning = WARNING.matcher(text);
    return warning.lookingAt() ? TlcMessage.warning(text.substring(warning.end()).replace(OPTION_HINT, ""))
        : TlcMessage.output(text);
  }

  /** Returns the warnings in the output of a parser that has accepted a specification. */
  static Stream<TlcMessage> ofParser(String output) {
    return PARSER_SEPARATOR.splitAsStream(output).filter(text -> !text.isBlank() && !CHECKSUMS.matcher(text).find())
        .map(text -> TlcMessage.warning(text.strip().replaceFirst("^(.* module \\w+)\\R", "$1:\n")));
  }
}
