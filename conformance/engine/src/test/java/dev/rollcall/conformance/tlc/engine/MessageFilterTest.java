package dev.rollcall.conformance.tlc.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.TlcMessage;
import org.junit.jupiter.api.Test;

class MessageFilterTest {
  @Test
  void everything_that_the_parser_prints_besides_its_progress_and_checksums_is_a_warning() {
    assertThat(MessageFilter.ofParser("""
        Parsing file /specs/Lock.tla
        !! WARNING: The PlusCal algorithm in module Lock has changed since its last translation.
        !! WARNING: A remark of this version.
        Semantic processing of module Lock
        A remark of a later version.
        """)).containsExactly(
        TlcMessage.warning("A remark of this version."),
        TlcMessage.warning("A remark of a later version."));
  }

  @Test
  void a_heading_is_no_warning_in_any_locale() {
    assertThat(MessageFilter.ofParser("""
        Warnings (1) during syntax parsing of Lock:
        Warnings (١) during syntax parsing of Door:
        A remark.
        """)).containsExactly(TlcMessage.warning("A remark."));
  }
}
