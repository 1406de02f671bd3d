package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OwnershipClaimsTest {
  @Test
  void claiming_an_old_term_is_a_violation_only_after_a_newer_term_has_been_claimed() {
    OwnershipClaims claims = new OwnershipClaims();
    assertThat(claims.add("primary", 2, "t2#2", 20, 30)).isEmpty();
    assertThat(claims.add("primary", 1, "t1#1", 10, 40)).as("may have been before").isEmpty();
    assertThat(claims.add("actor1", 1, "t1#1", 40, 50)).as("something else").isEmpty();
    assertThat(claims.add("primary", 1, "t1#1", 31, 40)).isNotEmpty();
  }

  @Test
  void the_checker_always_reports_a_violation_if_two_processes_claim_the_same_term() {
    OwnershipClaims claims = new OwnershipClaims();
    assertThat(claims.add("primary", 1, "t1#1", 10, 20)).isEmpty();
    assertThat(claims.add("primary", 1, "t2#2", 10, 20)).isNotEmpty();
  }

  @Test
  void two_claims_at_one_instant_are_a_violation_although_their_terms_rise() {
    OwnershipClaims claims = new OwnershipClaims();
    assertThat(claims.add("primary", 1, "n1", 1, 1)).isEmpty();
    assertThat(claims.add("primary", 2, "n2", 2, 2)).isEmpty();
    assertThat(claims.add("primary", 2, "n2", 3, 3)).isEmpty();
    assertThat(claims.add("primary", 3, "n3", 3, 3))
        .contains("n2 and n3 both claim primary: n3 in term 3, when n2 has already claimed term 2");
  }
}
