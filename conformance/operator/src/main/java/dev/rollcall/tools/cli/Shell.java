package dev.rollcall.tools.cli;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Splits command lines into words, and quotes words so that users can paste them into a shell. */
public final class Shell {
  private static final boolean WINDOWS = File.separatorChar == '\\';

  private Shell() {}

  /** Returns the quoted path of the launcher script, in a checkout or in the unpacked archive. */
  public static String rollcall() {
    Path home = Path.of(System.getProperty("rollcall.home", "."));
    Path ofArchive = home.resolve(WINDOWS ? "bin/rollcall.bat" : "bin/rollcall");
    return quote((Files.exists(ofArchive) ? ofArchive : home.resolve(Rollcall.COMMAND)).normalize());
  }

  /** Returns an option and its quoted value, with a leading space. */
  public static String option(String name, Object value) {
    return " " + name + " " + quote(value);
  }

  /** Quotes the value, if necessary, so that the user's shell reads it as one word. */
  public static String quote(Object value) {
    String word = value.toString();
    String plain = WINDOWS ? "_-./:\\" : "_-./:,=+";
    if (!word.isEmpty() && word.chars().allMatch(c -> Character.isLetterOrDigit(c) || plain.indexOf(c) >= 0)) {
      return word;
    }
    return WINDOWS ? '"' + word.replace("\"", "\\\"") + '"' : "'" + word.replace("'", "'\\''") + "'";
  }

  /**
   * Splits a command at white space. Single or double quotes keep a word together. No other character is special, not
   * even the backslash, so that paths of Windows need no escapes.
   *
   * @throws IllegalArgumentException if a quote is not closed, or if there is no word
   */
  public static List<String> split(String command) {
    List<String> words = new ArrayList<>();
    int at = 0;
    while (at < command.length()) {
      int start = at;
      StringBuilder word = new StringBuilder();
      for (; at < command.length() && !Character.isWhitespace(command.charAt(at)); at++) {
        char c = command.charAt(at);
        if (c == '\'' || c == '"') {
          int end = command.indexOf(c, at + 1);
          if (end < 0) {
            throw new IllegalArgumentException("the quote " + c + " at character " + (at + 1) + " is not closed");
          }
          word.append(command, at + 1, end);
          at = end;
        } else {
          word.append(c);
        }
      }
      if (at > start) {
        words.add(word.toString());
      }
      at++;
    }
    if (words.isEmpty()) {
      throw new IllegalArgumentException("the command is empty; give a program and its arguments");
    }
    return words;
  }
}
