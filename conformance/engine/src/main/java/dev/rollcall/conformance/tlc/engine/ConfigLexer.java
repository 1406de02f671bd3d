package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import java.io.Reader;
import java.io.StringReader;
import java.util.Optional;
import java.util.regex.MatchResult;
import tla2sany.parser.SimpleCharStream;
import tla2sany.parser.TLAplusParserConstants;
import tla2sany.parser.TLAplusParserTokenManager;
import tla2sany.parser.Token;
import tla2sany.parser.TokenMgrError;

/**
 * Runs TLC's own lexer on a configuration, and reports the error that TLC would take for the end of the file. Only that
 * lexer knows which characters a string may have: they depend on the version of TLC.
 */
final class ConfigLexer {
  private ConfigLexer() {}

  static Optional<SpecError> error(String name, String text) {
    TLAplusParserTokenManager lexer =
        new TLAplusParserTokenManager(new SimpleCharStream(upToLastToken(text)), TLAplusParserConstants.SPEC);
    try {
      Token token = lexer.getNextToken();
      while (token.kind != TLAplusParserConstants.EOF) {
        token = lexer.getNextToken();
      }
      return Optional.empty();
    } catch (TokenMgrError e) {
      return Optional.of(SyntaxErrors.inModule(name, SpecErrors.message(e))
          .orElseThrow(() -> new IllegalArgumentException(name + ": " + SpecErrors.message(e), e)));
    }
  }

  private static Reader upToLastToken(String text) {
    int end = ConfigFile.tokens(text).stream().mapToInt(MatchResult::end).max().orElse(0);
    return new StringReader(text.substring(0, end));
  }
}
