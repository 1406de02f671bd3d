package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.schema.PrimaryRecord;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PrimaryInfoTest {

  @Test
  void primary_info_contains_the_node_incarnation_term_and_election_time() {
    PrimaryRecord record = PrimaryRecord.NONE.elect(new PrimaryRecord.Holder(NodeId.of("n1"), 7, 1_000));
    assertThat(record.info()).contains(new PrimaryInfo(NodeId.of("n1"), 7, 1, Instant.ofEpochSecond(1)));
  }

  @Test
  void a_vacated_primary_record_has_no_holder_but_keeps_its_term() {
    PrimaryRecord vacated = PrimaryRecord.NONE.elect(new PrimaryRecord.Holder(NodeId.of("n1"), 7, 1_000)).vacated();
    assertThat(vacated.info()).isEmpty();
    assertThat(vacated.term()).isEqualTo(1);
    assertThat(vacated.isHeldBy(NodeId.of("n1"))).isFalse();
  }
}
