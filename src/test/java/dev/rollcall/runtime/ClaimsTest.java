package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClaimsTest {
  @Test
  void claiming_an_old_term_is_a_violation_only_after_a_newer_term_has_been_claimed() {
    Claims claims = new Claims();
    assertThat(claims.add("primary", 2, "t2#2", 20, 30)).isEmpty();
    assertThat(claims.add("primary", 1, "t1#1", 10, 40)).as("may have been before").isEmpty();
    assertThat(claims.add("actor1", 1, "t1#1", 40, 50)).as("something else").isEmpty();
    assertThat(claims.add("primary", 1, "t1#1", 31, 40)).isNotEmpty();
  }

  @Test
  void the_checker_always_reports_a_violation_if_two_processes_claim_the_same_term() {
    Claims claims = new Claims();
    assertThat(claims.add("primary", 1, "t1#1", 10, 20)).isEmpty();
    assertThat(claims.add("primary", 1, "t2#2", 10, 20)).isNotEmpty();
  }
}
