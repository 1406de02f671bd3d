package dev.rollcall.comparison.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/** Forwards TCP connections on 127.0.0.1, and delays each direction by half a round trip. Thread-safe. */
public final class DelayProxy implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile long oneWayNanos;

  /** Sets the delay of all bytes that arrive from now on, also on open connections. */
  public void setRoundTrip(Duration roundTrip) {
    oneWayNanos = roundTrip.toNanos() / 2;
  }

  /** Returns the port on which clients reach a server. If no delay is set, that is the server's own port. */
  int route(int serverPort) throws IOException {
    if (oneWayNanos == 0) {
      return serverPort;
    }
    int port = Loopback.freePort();
    ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(Loopback.address(), port));
    threads.execute(new FutureTask<>(() -> {
      while (true) {
        SocketChannel client = listener.accept();
        try {
          SocketChannel server = SocketChannel.open(new InetSocketAddress(Loopback.address(), serverPort));
          threads.execute(new FutureTask<>(() -> forward(client, server)));
          threads.execute(new FutureTask<>(() -> forward(server, client)));
        } catch (IOException e) {
          client.close(); // The server is not listening yet. Its client retries.
        }
      }
    }));
    return port;
  }

  /** One thread reads and another writes, so that the delays of pipelined requests overlap instead of adding up. */
  private boolean forward(SocketChannel from, SocketChannel to) throws IOException {
    ExecutorService writer = Executors.newSingleThreadExecutor();
    try {
      to.socket().setTcpNoDelay(true);
      for (ByteBuffer buffer = ByteBuffer.allocate(16_384); from.read(buffer) > 0; buffer.clear()) {
        long due = System.nanoTime() + oneWayNanos;
        ByteBuffer bytes = ByteBuffer.allocate(buffer.position()).put(buffer.flip()).flip();
        writer.execute(new FutureTask<>(() -> {
          while (due - System.nanoTime() > 0) { // Thread.sleep would round to milliseconds.
            LockSupport.parkNanos(due - System.nanoTime());
          }
          return to.write(bytes);
        }));
      }
      return true;
    } finally {
      writer.execute(new FutureTask<>(() -> {
        to.close(); // This also ends the opposite direction, which closes the other channel.
        return true;
      }));
      writer.shutdown();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow(); // An interrupt closes the channel on which a thread waits.
  }
}
