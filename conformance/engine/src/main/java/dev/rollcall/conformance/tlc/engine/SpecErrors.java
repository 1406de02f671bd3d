package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.PlusCal;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceState;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Extracts the message and source location of a spec error from TLC's output. */
public final class SpecErrors {
  private static final Pattern RANGE =
      Pattern.compile(
          "line (\\d+), col(?:umn)? (\\d+) to line \\d+, col(?:umn)? \\d+ (?:of|in) (?:module )?(\\w+)",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern POINT =
      Pattern.compile("line (\\d+), col(?:umn)? (\\d+)", Pattern.CASE_INSENSITIVE);
  private static final Pattern IN_CONFIG =
      Pattern.compile("configuration file at line (\\d+)", Pattern.CASE_INSENSITIVE);
  private static final Pattern UNDEFINED_IN_CONFIG =
      Pattern.compile("(\\S+) specified in the configuration file\\s+is not defined");
  /** The errors that name a word of the configuration, but not its line. */
  private static final List<Pattern> NAMED_IN_CONFIG = List.of(UNDEFINED_IN_CONFIG,
      Pattern.compile("configuration file substitutes for \\S+ with the undefined identifier (\\w+)"),
      Pattern.compile("In the configuration file, the identifier (\\w+) does not appear"));
  /** TLC reads an expression in a configuration as a series of names, and so reports it in one of these ways. */
  private static final Pattern EXPRESSION_IN_CONFIG = Pattern.compile("It was expecting|" + UNDEFINED_IN_CONFIG
      + "|substitutes for \\S+ with the undefined identifier|not to take any argument");
  private static final String NO_EXPRESSIONS =
      "\nIf you wrote an expression, define it in the module, as Def == ..., and name it in the configuration, as in "
          + "N <- Def or INVARIANT Def. A configuration allows only names, natural numbers, strings, Booleans and sets "
          + "of these.";
  /** The errors that a missing definition or variable causes, in a module or in the configuration. */
  private static final Pattern UNDEFINED = Pattern.compile("Unknown operator|not a legal target of a substitution|"
      + UNDEFINED_IN_CONFIG + "|with the undefined identifier|does not appear in the spec");
  /** The parser announces each file. Newer versions append its URL. */
  private static final Pattern PARSING = Pattern.compile("(?m)^Parsing file (.+?\\.tla)(?: \\(.*\\))?$");
  private static final Pattern UNPARSED = Pattern.compile("Could not parse module (\\w+)");
  private static final Pattern NO_MODULE = Pattern.compile("Cannot find source file for module (\\w+)");
  private static final Pattern IMPORTER = Pattern.compile("imported in module (\\w+)");
  private static final Pattern NOISE =
      Pattern.compile("^(Parsing file|Semantic processing of module|Starting|Finished|Computing"
          + "|tla2sany\\.semantic\\.AbortException|\\*\\*\\* Abort messages).*");

  private SpecErrors() {}

  /** Describes an error that occurred before any state was computed. */
  public static SpecError whileLoading(TlcRun run, Throwable error, String output) {
    SpecError found = run.atOrigin(located(run, error, output));
    String translation = UNDEFINED.matcher(found.message()).find() ? translationAdvice(output) : "";
    if (!translation.isEmpty()) {
      return withRemedy(RunSets.explain(found, run), translation);
    }
    boolean mayBeExpression = EXPRESSION_IN_CONFIG.matcher(found.message()).find() && !isAmongNames(found, run);
    return RunSets.explain(mayBeExpression ? withRemedy(found, NO_EXPRESSIONS) : found, run);
  }

  /** Returns whether the error is an undefined property, in a configuration whose properties are all plain names. */
  private static boolean isAmongNames(SpecError error, TlcRun run) {
    return last(UNDEFINED_IN_CONFIG, error.message()).filter(name -> {
      Set<String> properties = ConfigFile.of(LoadedSpec.configText(run)).properties();
      return properties.contains(name) && properties.stream().allMatch(word -> word.matches("\\w+"));
    }).isPresent();
  }

  /** Returns the outcome of a search that TLC has passed with this number of distinct states; see {@link NoStates}. */
  public static Outcome ofSuccess(long states, TlcRun run, LoadedSpec spec, SpecInfo info, String output) {
    return states > 0 ? new Outcome.Passed()
        : NoStates.outcome(run, info, spec.tool().getAssumptions().length > 0, translationAdvice(output));
  }

  /** Returns the advice for each parsed module that has PlusCal without a translation. */
  static String translationAdvice(String output) {
    return PARSING.matcher(output).results().map(file -> Path.of(file.group(1))).distinct()
        .flatMap(module -> PlusCal.adviceFor(module).stream()).map(advice -> "\n" + advice)
        .collect(Collectors.joining());
  }

  private static SpecError located(TlcRun run, Throwable error, String output) {
    if (error instanceof LoadedSpec.MissingFile missing) {
      return new SpecError(
          missing.getMessage(), Optional.of(missing.file.getFileName().toString()), 0, 0, List.of());
    }
    if (error instanceof LinkageError) {
      return new SpecError("the Java classes of a library do not fit this TLC, " + TlcVersion.name() + ", which lacks "
          + error.getMessage() + ". Take another release of the library, or of TLC."
          + MissingFeatures.newerTlc("The Community Modules need"), Optional.empty(), 0, 0, List.of());
    }
    if (error instanceof SpecErrorException described) {
      return described.error();
    }
    Optional<SpecError> empty = last(PARSING, output).map(Path::of).flatMap(SyntaxErrors::withoutModule);
    if (empty.isPresent()) {
      return empty.get();
    }
    String message = message(error);
    if (message.contains("configuration file") && LoadedSpec.word(run, _ -> true).isEmpty()) {
      String config = run.configFile().getFileName().toString();
      return new SpecError(config + ": the configuration is empty. Name the behaviour with SPECIFICATION, or with INIT "
          + "and NEXT, and give each CONSTANT a value", Optional.of(config), 0, 0, List.of());
    }
    Matcher inConfig = IN_CONFIG.matcher(message);
    if (inConfig.find()) {
      String config = run.configFile().getFileName().toString();
      return new SpecError(message, Optional.of(config), Integer.parseInt(inConfig.group(1)), 0, List.of());
    }
    Optional<LoadedSpec.Keyword> undefined = NAMED_IN_CONFIG.stream().flatMap(named -> last(named, message).stream())
        .findFirst().flatMap(name -> LoadedSpec.word(run, name::equals));
    if (undefined.isPresent()) {
      String config = run.configFile().getFileName().toString();
      int line = undefined.get().line();
      return new SpecError(config + ", line " + line + ": " + message, Optional.of(config), line, 0, List.of());
    }
    if (!message.contains("arsing") && !message.isBlank()) {
      String file =
          message.contains("configuration file")
              ? run.configFile().getFileName().toString()
              : run.rootModule() + ".tla";
      return withRemedy(located(message, Optional.of(file), List.of()), MissingFeatures.ofEvaluationError(message));
    }
    String text = (message + "\n" + withoutNoise(output)).strip();
    Optional<String> file =
        last(IMPORTER, text).or(() -> last(UNPARSED, text)).map(module -> module + ".tla");
    Optional<SpecError> syntax =
        last(UNPARSED, text).flatMap(module -> SyntaxErrors.inModule(module + ".tla", text))
            .map(found -> last(PARSING, output).map(path -> SyntaxErrors.orConflict(found, Path.of(path)))
                .orElse(found));
    if (syntax.isPresent()) {
      return withRemedy(syntax.get(), MissingFeatures.ofSyntaxError(syntax.get().message()));
    }
    return withRemedy(located(text, file, List.of()), last(NO_MODULE, text).map(SpecErrors::remedy).orElse(""));
  }

  private static String remedy(String module) {
    String download = MissingFeatures.ofModule(module);
    return !download.isEmpty() ? download : "\nPut " + module + ".tla beside the spec, or "
        + "name the directory or jar that has it with " + Remedy.of("--library.", "TlcRun.withLibrary.");
  }

  private static SpecError withRemedy(SpecError error, String remedy) {
    return new SpecError(error.message() + remedy, error.file(), error.line(), error.column(), error.trace());
  }

  /** Describes an evaluation error, located at the innermost expression of TLC's call stack. */
  public static SpecError whileEvaluating(String message, String stack, List<TraceState> trace) {
    Matcher range = RANGE.matcher(stack);
    SpecError innermost = null;
    while (range.find()) {
      innermost = at(range, message, trace);
    }
    return withRemedy(innermost != null ? innermost : located(message, Optional.empty(), trace),
        MissingFeatures.ofEvaluationError(message));
  }

  /** Returns the distinct source lines of TLC's call stack, the innermost first. */
  static List<String> lines(String stack) {
    Deque<String> lines = new ArrayDeque<>();
    RANGE.matcher(stack).results().forEach(range -> lines.push(range.group(3) + ".tla:" + range.group(1)));
    return lines.stream().distinct().toList();
  }

  public static String message(Throwable error) {
    return error.getMessage() == null ? error.toString() : error.getMessage().strip();
  }

  private static SpecError located(
      String message, Optional<String> file, List<TraceState> trace) {
    Matcher range = RANGE.matcher(message);
    if (range.find()) {
      return at(range, message, trace);
    }
    Matcher point = POINT.matcher(message);
    if (point.find()) {
      return new SpecError(
          message, file, Integer.parseInt(point.group(1)), Integer.parseInt(point.group(2)), trace);
    }
    return new SpecError(message, file, 0, 0, trace);
  }

  private static SpecError at(Matcher range, String message, List<TraceState> trace) {
    return new SpecError(
        message, Optional.of(range.group(3) + ".tla"), Integer.parseInt(range.group(1)),
        Integer.parseInt(range.group(2)), trace);
  }

  private static Optional<String> last(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).reduce((a, b) -> b);
  }

  /** Removes progress lines and duplicates from TLC's output, which repeats an error for each open module. */
  private static String withoutNoise(String output) {
    return output
        .lines()
        .filter(line -> !line.isBlank() && !NOISE.matcher(line).matches())
        .distinct()
        .collect(Collectors.joining("\n"));
  }
}
