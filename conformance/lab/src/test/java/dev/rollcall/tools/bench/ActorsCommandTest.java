package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("realtime")
class ActorsCommandTest {
  @TempDir
  private Path temp;

  @Test
  void a_rolling_restart_loses_no_actor_and_ends_balanced() throws IOException {
    CommandRun done = CommandRun.into(temp, "actors --members 3 --actors 30 --lease 500 --rest 6 --backwards");
    assertThat(done.exit()).as(done.out() + done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("30 actors on 3 members, on the embedded store", "restart all members",
        "ok   6 s after the restarts, each member has", "heap: measured with 10,000 actors or more");
    JsonNode result = new ObjectMapper().readTree(temp.resolve("actors.json").toFile()).get("result");
    assertThat(result.get("phases")).hasSize(4);
    JsonNode restart = result.get("phases").get(1);
    assertThat(restart.get("moves").asInt()).isGreaterThanOrEqualTo(30);
    assertThat(restart.get("idleMedianSeconds").asDouble()).isPositive();
    JsonNode lost = result.get("phases").get(3);
    assertThat(lost.get("seconds").asDouble()).as("a lease at least").isGreaterThan(0.5);
  }
}
