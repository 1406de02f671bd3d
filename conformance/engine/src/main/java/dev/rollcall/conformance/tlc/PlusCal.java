package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Internal: recognizes a PlusCal algorithm and a missing translation, and says how to translate a module. */
public final class PlusCal {
  /** Includes the token after the name, so that a comment that merely mentions the keyword does not match. */
  private static final Pattern ALGORITHM = Pattern.compile("--(fair\\s+)?algorithm\\s+\\w+\\s*"
      + "(\\{|\\(\\*|\\\\\\*|(variables?|define|macro|procedure|fair|process|begin)\\b)");
  /** Every translation defines Next. Its markers prove nothing: they may be deleted, or enclose no text. */
  private static final Pattern NEXT = Pattern.compile("\\bNext\\s*(==|\u225C)");
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:@+-]+");

  private PlusCal() {}

  /** Returns the advice to translate a module; empty if it has no algorithm, or is translated. */
  public static Optional<String> adviceFor(Path module) {
    String text;
    try {
      text = TextFile.readSource(module);
    } catch (IOException e) {
      // The parser's own message covers a file that cannot be read.
      return Optional.empty();
    }
    Matcher algorithm = ALGORITHM.matcher(text);
    if (!algorithm.find() || NEXT.matcher(ModuleOutline.of(text).significantText()).find()) {
      return Optional.empty();
    }
    return Optional.of("The PlusCal algorithm in " + module.getFileName() + ", line "
        + text.substring(0, algorithm.start() + 1).lines().count() + ", is not translated yet, so its variables and "
        + "actions, Init, Next and Spec are undefined. Translate it now, and after each change:\n  " + command(module));
  }

  public static boolean hasAlgorithm(String module) {
    return ALGORITHM.matcher(module).find();
  }

  /** Returns the command line that translates a module. */
  public static String command(Path module) {
    // Without -nocfg, the translator would edit the configuration.
    return "java -cp " + quoted(IsolatedLoader.jar()) + " pcal.trans -nocfg " + quoted(module.normalize());
  }

  /** A POSIX shell expands nothing within single quotes. Windows accepts only double quotes. */
  private static String quoted(Path path) {
    String word = path.toString();
    if (PLAIN_WORD.matcher(word).matches()) {
      return word;
    }
    return File.separatorChar == '\\' ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
  }
}
