package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.MemberHealth;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.tools.cli.StoreDiagnosis;
import dev.rollcall.tools.operate.NodeRun.Reason;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests how a node ends. Its member is a stub, so that the events arrive in a fixed order. */
class NodeRunTest {
  private static final NodeId N1 = NodeId.of("n1");

  private final CommandFixture world = new CommandFixture();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private CompletableFuture<Void> leave = CompletableFuture.completedFuture(null);
  private boolean hasAnswered;

  private final StoreDiagnosis diagnosis = new StoreDiagnosis() {
    @Override
    public List<String> findings() {
      return List.of();
    }

    @Override
    public void storeAnswered() {
      hasAnswered = true;
    }
  };

  /** Runs a node that has joined, and receives these events before its leave ends. */
  private int run(Reason... reasons) {
    ClusterMember member = (ClusterMember) Proxy.newProxyInstance(getClass().getClassLoader(),
        new Class<?>[] {ClusterMember.class}, (proxy, method, arguments) -> switch (method.getName()) {
          case "cluster" -> "orders";
          case "node" -> N1;
          case "join" -> CompletableFuture.completedFuture(null);
          case "health" -> new MemberHealth(NodeState.ACTIVE, Duration.ofSeconds(1), true, true, List.of());
          case "leave" -> leave;
          default -> throw new UnsupportedOperationException(method.getName());
        });
    NodeRun.ShutdownReasons shutdown = new NodeRun.ShutdownReasons();
    List.of(reasons).forEach(shutdown::add);
    EventLines events = new EventLines(N1, world, new PrintStream(output, true, StandardCharsets.UTF_8), shutdown);
    return new NodeRun(member, world.store, diagnosis, events, shutdown, Duration.ofMinutes(1)).run(List.of());
  }

  private String printed() {
    return output.toString(StandardCharsets.UTF_8);
  }

  @Test
  void an_eviction_does_not_count_as_a_signal() {
    assertThat(run(Reason.EVICTED, Reason.SIGNAL)).isZero();
    assertThat(run(Reason.SIGNAL, Reason.EVICTED)).isZero();
    assertThat(run(Reason.EVICTED, Reason.SIGNAL, Reason.SIGNAL)).isEqualTo(1);
  }

  @Test
  void a_failed_leave_is_reported() {
    leave = CompletableFuture.failedFuture(new CancellationException("the member was closed"));
    assertThat(run(Reason.SIGNAL)).isEqualTo(1);
    assertThat(printed()).contains("ended-without-leaving", "the member was closed").doesNotContain("event=gone");
  }

  @Test
  void a_takeover_during_the_leave_is_reported_as_such() {
    assertThat(run(Reason.SIGNAL, Reason.SUPERSEDED)).isEqualTo(1);
    assertThat(printed()).contains("reason=\"another process took over its id\"");
  }

  @Test
  void a_join_shows_the_diagnosis_that_the_database_exists() {
    run(Reason.SIGNAL);
    assertThat(hasAnswered).isTrue();
  }

  @Test
  void control_characters_do_not_split_an_event() {
    world.addressPrefix = "\n";
    world.join("n1");
    run(Reason.SIGNAL);
    assertThat(printed()).contains(" address=\\x0an1\n");
  }
}
