package dev.rollcall.runtime.probe;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers incoming probes. It accepts connections in batches, serves complete requests immediately, and closes the
 * oldest connection at the limit, so idle clients cannot lock out peers. Confined to the selector thread.
 *
 * <p>A reply depends on whether this node's own probe was answered, not on what that answer said. So two sides never
 * block each other when a link recovers.
 */
final class Responder implements SelectorLoop.Handler {
  private static final int ACCEPT_BATCH_SIZE = 64;
  /** The delay before accepting connections again after {@code accept} has failed. */
  static final long PAUSE_NANOS = 100_000_000;

  private final Handshake handshake;
  private final SelectorLoop loop;
  private final ProbeSettings settings;
  private final ProbeCounters counters;
  private final Acceptor acceptor;
  private final SelectionKey key;
  private final Set<Connection> open = new LinkedHashSet<>();

  /** Accepts connections from the server socket; tests substitute an implementation that fails. */
  interface Acceptor {
    /** Returns the next pending connection, or null if there is none. */
    @Nullable
    SocketChannel accept() throws IOException;
  }

  /** Registers the server socket with the loop. Connections are accepted once the loop runs. */
  Responder(Handshake handshake, ServerSocketChannel server, Acceptor acceptor, SelectorLoop loop,
      ProbeSettings settings, ProbeCounters counters) throws IOException {
    this.handshake = handshake;
    this.acceptor = acceptor;
    this.loop = loop;
    this.settings = settings;
    this.counters = counters;
    this.key = loop.register(server, SelectionKey.OP_ACCEPT, this);
  }

  @Override
  public void ready() {
    try {
      SocketChannel channel = acceptor.accept();
      for (int accepted = 1; channel != null; accepted++) {
        admit(channel);
        channel = accepted < ACCEPT_BATCH_SIZE ? acceptor.accept() : null;
      }
    } catch (IOException e) {
      failed();
    }
  }

  /** Suspends accepting: the system is out of file descriptors or memory, and an immediate retry would spin. */
  @Override
  public void failed() {
    key.interestOps(0);
    loop.timers().at(loop.now() + PAUSE_NANOS, () -> key.interestOps(SelectionKey.OP_ACCEPT));
  }

  private void admit(SocketChannel channel) throws IOException {
    if (open.size() == settings.maxConnections()) {
      open.iterator().next().refuse(ProbeRefusal.TOO_MANY);
    }
    Connection connection = new Connection(channel);
    open.add(connection);
    connection.ready();
  }

  /**
   * An incoming connection, which reads one probe and answers it. Invalid data or a timeout closes the connection
   * without an answer.
   */
  private final class Connection implements SelectorLoop.Handler {
    private final SocketChannel channel;
    private final FrameCodec.Buffer received = new FrameCodec.Buffer();
    private final SelectionKey events;
    private final TimerQueue.ScheduledTask deadline;
    private @Nullable ByteBuffer answer;

    Connection(SocketChannel channel) throws IOException {
      this.channel = channel;
      this.events = loop.register(channel, SelectionKey.OP_READ, this);
      this.deadline =
          loop.timers().at(loop.now() + settings.timeout().toNanos(), () -> refuse(ProbeRefusal.TOO_SLOW));
    }

    @Override
    public void ready() {
      try {
        if (answer == null) {
          Optional<byte[]> probe = received.read(channel);
          if (probe.isEmpty()) {
            return;
          }
          answer = ByteBuffer.wrap(handshake.answer(probe.get()));
        }
        channel.write(answer);
        if (answer.hasRemaining()) {
          events.interestOps(SelectionKey.OP_WRITE);
        } else {
          counters.countAccepted();
          end();
        }
      } catch (FrameRefusedException e) {
        refuse(e.reason());
      } catch (IOException e) {
        refuse(ProbeRefusal.CUT_OFF);
      }
    }

    @Override
    public void failed() {
      SelectorLoop.close(channel);
    }

    private void refuse(ProbeRefusal reason) {
      counters.countRefused(reason);
      end();
    }

    private void end() {
      open.remove(this);
      loop.timers().cancel(deadline);
      SelectorLoop.close(channel);
    }
  }
}
