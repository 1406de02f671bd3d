package dev.rollcall.conformance.tlc.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tlc2.tool.queue.DiskStateQueue;

class QueueThreadsTest {
  @Test
  void queue_threads_exit_even_if_the_queue_is_closed_right_after_creation(@TempDir Path files) throws Exception {
    FutureTask<Integer> threadsLeft = new FutureTask<>(() -> {
      for (int i = 0; i < 200; i++) {
        QueueThreads.end(new DiskStateQueue(files.toString()));
      }
      return Thread.activeCount() - 1;
    });
    Thread run = new Thread(new ThreadGroup("queues"), threadsLeft);
    run.setDaemon(true);
    run.start();

    assertThat(threadsLeft.get()).isZero();
  }
}
