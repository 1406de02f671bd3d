package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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

  static Optional<SpecError> error(String name, Path config) {
    TLAplusParserTokenManager lexer =
        new TLAplusParserTokenManager(new SimpleCharStream(upToLastToken(config), 1, 1), TLAplusParserConstants.SPEC);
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

  private static InputStream upToLastToken(Path config) {
    try {
      byte[] bytes = Files.readAllBytes(config);
      // In this encoding, the offset of a character is that of its byte.
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      int end = ConfigFile.tokens(text).stream().mapToInt(MatchResult::end).max().orElse(0);
      return new ByteArrayInputStream(bytes, 0, end);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + config, e);
    }
  }
}
