package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the parser's syntax errors as messages with a location, a cause and a remedy. */
final class SyntaxErrors {
  private static final Pattern LEXICAL = Pattern.compile("Lexical error at line (\\d+), column (\\d+)\\.([^\n]*)");
  private static final Pattern CODE = Pattern.compile("\" \\((\\d{1,7})\\), after : \"");
  private static final Pattern UNEXPECTED =
      Pattern.compile("Encountered \"([^\n]*)\" at line (\\d+), column (\\d+)");
  private static final Pattern EXPECTED = Pattern.compile("Was expecting \"([^\n]*)\"");
  private static final Pattern OPEN_COMMENT = Pattern.compile("open comment starting around line (\\d+)");
  private static final int MAX_ASCII = 127;

  private SyntaxErrors() {}

  /** Returns the syntax error in the parser's output; empty if it reports something else. */
  static Optional<SpecError> inModule(String file, String output) {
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

  private static String unreadable(String details) {
    Matcher code = CODE.matcher(details);
    if (!code.find()) {
      return "the file ends inside a comment or a string. Close it";
    }
    int character = Integer.parseInt(code.group(1));
    String before = details.substring(code.end());
    if (before.startsWith("\\\"")) {
      return character == '\n' || character == '\r' ? "the line ends inside a string. Close it with \""
          : name(character) + " is not allowed at this place in a string. Remove it, or correct the \\ before it";
    }
    return misplaced(character);
  }

  /**
   * Reports the first non-ASCII character outside comments and strings. TLC treats such a character as the end of the
   * configuration, and silently ignores the properties after it.
   */
  static Optional<SpecError> inConfiguration(String file, String text) {
    List<String> lines = text.lines().toList();
    int depth = 0;
    for (int row = 0; row < lines.size(); row++) {
      String line = lines.get(row);
      boolean isInString = false;
      int at = 0;
      while (at < line.length() && (depth > 0 || isInString || !line.startsWith("\\*", at))) {
        char next = line.charAt(at);
        if (isInString) {
          isInString = next != '"';
          at += next == '\\' ? 1 : 0;
        } else if (line.startsWith("(*", at) || (depth > 0 && line.startsWith("*)", at))) {
          depth += next == '(' ? 1 : -1;
          at++;
        } else if (depth == 0 && next > MAX_ASCII) {
          return Optional.of(at(file, row + 1, at + 1, misplaced(line.codePointAt(at))));
        } else {
          isInString = depth == 0 && next == '"';
        }
        at++;
      }
    }
    return Optional.empty();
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
