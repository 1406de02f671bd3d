package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.ChildJvm;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the examples of docs/members.md shut down gracefully and in time. */
class StoppingTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path PAGE = ROOT.resolve("docs/members.md");

  /** An application that runs until it receives a signal. */
  static final class Main {
    private Main() {}

    /** @param args which example to run */
    public static void main(String[] args) throws Exception {
      Store store = reportingOnClose(new MemoryStore());
      ClusterMember member = args[0].equals("hook") ? StoppingExamples.startAndLeaveOnSignal(store) : beans(store);
      member.join().join();
      System.out.println("joined");
      Thread.sleep(Long.MAX_VALUE);
    }

    /** Imitates Spring, which creates a bean after its dependencies and closes it before them. */
    private static ClusterMember beans(Store store) {
      ClusterBeans beans = new ClusterBeans() {
        @Override
        Store store() {
          return store;
        }
      };
      Store first = beans.store();
      ClusterMember second = beans.member(first);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> {
        second.close();
        first.close();
      }));
      return second;
    }

    /** Wraps the store so that closing it prints whether n1 has left. */
    private static Store reportingOnClose(MemoryStore store) {
      return new ForwardingStore(store) {
        @Override
        public void close() {
          boolean left = new Registry(store.snapshot(), new Keys("orders")).record(NodeId.of("n1")) == null;
          System.out.println("closes the store, n1 has left: " + left);
          super.close();
        }
      };
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hook", "beans"})
  @Tag("realtime")
  void on_sigterm_the_member_leaves_before_the_store_is_closed(String example) throws Exception {
    try (ChildJvm child = ChildJvm.start(Main.class, example)) {
      child.await("joined");
      assertThat(child.output()).containsExactly("joined");
      List<String> output = child.terminate();
      assertThat(output).containsExactly("joined", "closes the store, n1 has left: true");
    }
  }

  @Test
  void the_documented_shutdown_timeouts_fit_into_the_kubernetes_grace_period() throws IOException {
    assertThat(number(PAGE, "terminationGracePeriodSeconds: (\\d+)")).isGreaterThan(longestClose(PAGE).toSeconds());
  }

  @Test
  void the_shutdown_of_the_sample_service_fits_into_its_kubernetes_and_systemd_timeouts() throws IOException {
    Path service = ROOT.resolve("src/it/service");
    Duration all = longestClose(service.resolve("src/main/java/example/Service.java"));
    assertThat(number(service.resolve("kubernetes.yaml"), "terminationGracePeriodSeconds: (\\d+)"))
        .isGreaterThan(all.toSeconds());
    assertThat(number(service.resolve("orders.service"), "TimeoutStopSec=(\\d+)")).isGreaterThan(all.toSeconds());
  }

  /** Returns the time for the leave, and a lease for the waits that follow it. */
  private static Duration longestClose(Path sample) throws IOException {
    Duration drain = Duration.ofSeconds(number(sample, "withDrainTimeout\\(Duration\\.ofSeconds\\((\\d+)\\)\\)"));
    Duration lease = MembershipConfig.DEFAULT.leaseDuration();
    return drain.plus(lease.dividedBy(2)).plus(lease);
  }

  private static long number(Path file, String pattern) throws IOException {
    Matcher found = Pattern.compile(pattern).matcher(Files.readString(file));
    assertThat(found.find()).as(pattern).isTrue();
    return Long.parseLong(found.group(1));
  }
}
