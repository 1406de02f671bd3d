package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Internal: describes a syntax error of a module or a configuration with a location, a cause and a remedy. */
public final class SyntaxErrors {
  private static final Pattern LEXICAL = Pattern.compile("Lexical error at line (\\d+), column (\\d+)\\.([^\n]*)");
  private static final Pattern CODE = Pattern.compile("\" \\((\\d{1,7})\\), after : \"");
  private static final Pattern UNEXPECTED =
      Pattern.compile("Encountered \"([^\n]*)\" at line (\\d+), column (\\d+)");
  private static final Pattern EXPECTED = Pattern.compile("Was expecting \"([^\n]*)\"");
  private static final Pattern OPEN_COMMENT = Pattern.compile("open comment starting around line (\\d+)");
  private static final Pattern UNREADABLE_TOKEN = Pattern.compile("\\(\\*|[\";`?\\P{Print}]|\".*`[^']*");
  private static final Pattern MODULE_HEADER = Pattern.compile("---- *MODULE");
  private static final int MAX_ASCII = 127;

  private SyntaxErrors() {}

  /** Returns the syntax error in the parser's output; empty if it reports something else. */
  public static Optional<SpecError> inModule(String file, String output) {
    Matcher lexical = LEXICAL.matcher(output);
    if (lexical.find()) {
      return Optional.of(at(file, Integer.parseInt(lexical.group(1)), Integer.parseInt(lexical.group(2)),
          unreadable(lexical.group(3))));
    }
    Matcher comment = OPEN_COMMENT.matcher(output);
    if (comment.find()) {
      return Optional.of(at(file, Integer.parseInt(comment.group(1)), 0,
          "the file ends inside a comment that begins near this line. Close it with *)"));
    }
    Matcher token = UNEXPECTED.matcher(output);
    if (!token.find()) {
      return Optional.empty();
    }
    Matcher expected = EXPECTED.matcher(output);
    String problem = token.group(1).equals("<EOF>")
        ? "the file ends too early. Close every bracket and comment, and end the module with a line of ===="
        : "unexpected \"" + token.group(1) + "\"" + (expected.find() ? ", expected \"" + expected.group(1) + "\"" : "")
            + ". Look here and just before for a missing or extra operator or bracket, or a misaligned /\\ or \\/";
    return Optional.of(at(file, Integer.parseInt(token.group(2)), Integer.parseInt(token.group(3)), problem));
  }

  /** Returns the error as a merge conflict if its line in the module is a conflict marker, and otherwise as it is. */
  public static SpecError orConflict(SpecError error, Path module) {
    try {
      return TextFile.conflictMarkers(TextFile.readSource(module)).contains(error.line())
          ? at(module.toFile().getName(), error.line(), 0, TextFile.CONFLICT) : error;
    } catch (IOException e) {
      return error;
    }
  }

  /** Reports a file in which no module begins. The parser skips all text before a module, and then crashes. */
  public static Optional<SpecError> withoutModule(Path file) {
    try {
      return withoutModule(file.toFile().getName(), TextFile.decodeSource(Files.readAllBytes(file)));
    } catch (IOException e) {
      // The parser's own message covers a file that cannot be read.
      return Optional.empty();
    }
  }

  private static Optional<SpecError> withoutModule(String file, String text) {
    if (MODULE_HEADER.matcher(text).find()) {
      return Optional.empty();
    }
    String problem = text.contains("\0") ? "the file is not UTF-8 text. Save it as UTF-8"
        : (text.isBlank() ? "the file is empty" : "the file has no module") + ". Begin it with the line ---- MODULE "
            + file.replace(".tla", "") + " ----, and end it with a line of ====";
    return Optional.of(at(file, 1, 0, problem));
  }

  /** Reports the first string with invalid bytes in a module that parses. All such strings would look alike to TLC. */
  public static Optional<SpecError> invalidString(Path module) {
    try {
      String text = TextFile.readSource(module);
      List<String> code = isInvalid(text) ? ModuleOutline.of(text).code() : List.of();
      return IntStream.rangeClosed(1, code.size()).filter(line -> isInvalid(code.get(line - 1))).boxed().findFirst()
          .map(line -> at(module.toFile().getName(), line, 0, TextFile.NOT_UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + module, e);
    }
  }

  /** Returns the first line with invalid bytes outside comments, in a configuration or a fragment of a module. */
  public static Optional<Integer> invalidLine(String text) {
    return !isInvalid(text) ? Optional.empty()
        : ConfigFile.tokens(text).stream().filter(token -> isInvalid(token.group())).findFirst()
            .map(token -> lineOf(token, text));
  }

  private static boolean isInvalid(String text) {
    return text.indexOf(TextFile.INVALID) >= 0;
  }

  private static int lineOf(MatchResult token, String text) {
    return (int) text.substring(0, token.end()).lines().count();
  }

  private static String unreadable(String details) {
    Matcher code = CODE.matcher(details);
    if (!code.find()) {
      return "the file ends inside a comment or a string. Close it";
    }
    int character = Integer.parseInt(code.group(1));
    String before = details.substring(code.end());
    if (character == TextFile.INVALID) {
      return TextFile.NOT_UTF_8;
    } else if (before.startsWith("\\\"")) {
      return character == '\n' || character == '\r' ? "the line ends inside a string. Close it with \""
          : name(character) + " is not allowed at this place in a string. Remove it, or correct the \\ before it";
    }
    return misplaced(character);
  }

  /**
   * Reports a conflict marker, invalid bytes outside comments, or the first lexical error of a configuration. TLC
   * treats a lexical error as the end of the file, and silently ignores the properties after it.
   */
  public static Optional<SpecError> inConfiguration(String file, String text) {
    return conflictInConfiguration(file, text)
        .or(() -> invalidLine(text).map(line -> at(file, line, 0, TextFile.NOT_UTF_8)))
        .or(() -> lexicalErrorInConfiguration(file, text));
  }

  /** Ignores a marker in a comment, because no token begins there. */
  private static Optional<SpecError> conflictInConfiguration(String file, String text) {
    List<Integer> markers = TextFile.conflictMarkers(text);
    return markers.isEmpty() ? Optional.empty()
        : ConfigFile.tokens(text).stream().map(token -> lineOf(token, text))
            .filter(markers::contains).findFirst().map(line -> at(file, line, 0, TextFile.CONFLICT));
  }

  private static Optional<SpecError> lexicalErrorInConfiguration(String file, String text) {
    return ConfigFile.tokens(text).stream().filter(token -> UNREADABLE_TOKEN.matcher(token.group()).matches())
        .findFirst().map(token -> {
          List<String> lines = (text.substring(0, token.start()) + "^").lines().toList();
          return at(file, lines.size(), lines.getLast().length(), unreadableToken(token.group()));
        });
  }

  private static String unreadableToken(String token) {
    return switch (token) {
      case "(*" -> "the file ends inside this comment. Close it with *)";
      case "\"" -> "this string does not end on its line, or has an unknown escape. Close it, or correct its \\";
      default -> token.startsWith("\"") ? "a ` in a string begins a quotation that only ' ends. Remove it"
          : misplaced(token.codePointAt(0));
    };
  }

  private static String misplaced(int character) {
    String remedy = switch (Character.getType(character)) {
      case Character.SPACE_SEPARATOR -> character == ' ' ? "Look at what precedes it"
          : "Replace it with an ordinary space";
      case Character.INITIAL_QUOTE_PUNCTUATION, Character.FINAL_QUOTE_PUNCTUATION ->
          "Replace it with a straight quote: \" for a string, ' for a prime";
      case Character.FORMAT -> "It is invisible: delete it, or type the line again";
      default -> character > MAX_ASCII ? "Write it in ASCII, such as \\in, /\\ or ->"
          : "Remove it, or correct what precedes it";
    };
    return name(character) + " is not allowed here. " + remedy;
  }

  private static String name(int character) {
    return String.format(Locale.ROOT, "the character U+%04X (%s)", character,
        Objects.requireNonNullElse(Character.getName(character), "unassigned"));
  }

  private static SpecError at(String file, int line, int column, String problem) {
    return new SpecError(
        file + ", line " + line + (column > 0 ? ", column " + column : "") + ": syntax error: " + problem,
        Optional.of(file), line, column, List.of());
  }
}
