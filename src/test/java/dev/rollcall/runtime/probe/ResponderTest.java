package dev.rollcall.runtime.probe;

import static dev.rollcall.runtime.probe.Members.A;
import static dev.rollcall.runtime.probe.Members.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.runtime.loop.FailureLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests that the responder backs off and recovers when it cannot accept connections. */
class ResponderTest {
  private final ManualClock clock = new ManualClock();
  private final AtomicInteger tries = new AtomicInteger();

  @Test
  void a_failed_accept_is_retried_after_a_delay() throws Exception {
    triesAgainAfter(() -> {
      throw new IOException("too many open files");
    });
  }

  @Test
  void the_responder_survives_an_out_of_memory_error_during_accept() throws Exception {
    triesAgainAfter(() -> {
      throw new OutOfMemoryError("a test's failure");
    });
  }

  private void triesAgainAfter(Responder.Acceptor failure) throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open();
        SelectorLoop loop = new SelectorLoop("responder-test", clock, () -> {},
            new FailureLog(NOPLogger.NOP_LOGGER, "node=n1"))) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      ProbeCounters counters = new ProbeCounters();
      new Responder(Members.handshake(B, 1), server, () -> {
        if (tries.incrementAndGet() == 1) {
          return failure.accept();
        }
        return server.accept();
      }, loop, Members.longTimeouts(), counters);
      loop.start();
      try (RawClient member = new RawClient(HostPort.of((InetSocketAddress) server.getLocalAddress()).toString())) {
        Handshake a = Members.handshake(A, 1);
        member.send(a.encode(a.request(B)));
        await("the first try has failed").atMost(Members.LONG_TIMEOUT).until(() -> tries.get() == 1);
        for (int turn = 0; turn < 10; turn++) {
          awaitIteration(loop);
        }
        assertThat(tries).hasValue(1);
        clock.advance(Duration.ofNanos(Responder.PAUSE_NANOS));
        awaitIteration(loop);
        assertThat(member.readAll()).isNotEmpty();
        await("the answer is counted").atMost(Members.LONG_TIMEOUT).until(() -> counters.accepted() == 1);
      }
    }
  }

  private static void awaitIteration(SelectorLoop loop) throws InterruptedException {
    CountDownLatch passed = new CountDownLatch(1);
    loop.post(passed::countDown);
    passed.await();
  }
}
