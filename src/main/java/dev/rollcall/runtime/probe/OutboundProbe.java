package dev.rollcall.runtime.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * One outgoing probe: connects, sends the request and reads the answer. The result is reported once to a callback,
 * which must close the probe.
 */
final class OutboundProbe implements SelectorLoop.Handler {
  private final ProbeFrame request;
  private final Handshake handshake;
  private final ProbeCallback callback;
  private final ByteBuffer toSend;
  private final FrameCodec.Buffer received = new FrameCodec.Buffer();
  private final SocketChannel channel;
  private final SelectionKey key;
  private boolean connected;

  /** Receives the result of a probe. */
  interface ProbeCallback {
    /** Reports a valid answer; {@code mutual} is false if the peer cannot reach this process. */
    void answered(boolean mutual);

    void unanswered(ProbeRefusal reason);
  }

  /**
   * Starts to connect. Reports the result later, never from within this call.
   *
   * @throws IOException if no connection can be made
   */
  OutboundProbe(InetSocketAddress to, ProbeFrame request, Handshake handshake, SelectorLoop loop,
      ProbeCallback callback) throws IOException {
    this.request = request;
    this.handshake = handshake;
    this.callback = callback;
    this.toSend = ByteBuffer.wrap(handshake.encode(request));
    this.channel = SocketChannel.open();
    this.key = loop.register(channel, 0, this);
    try {
      key.interestOps(channel.connect(to) ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT);
    } catch (IOException | IllegalArgumentException e) {
      // IllegalArgumentException means that this machine does not support the address family.
      close();
      throw new IOException("no connection can be made to " + to, e);
    }
  }

  @Override
  public void ready() {
    try {
      if (isConnected() && isSent()) {
        Optional<byte[]> answer = received.read(channel);
        if (answer.isPresent()) {
          callback.answered(handshake.isMutual(request, answer.get()));
        }
      }
    } catch (FrameRefusedException e) {
      callback.unanswered(e.reason());
    } catch (IOException e) {
      callback.unanswered(connected ? ProbeRefusal.CUT_OFF : ProbeRefusal.NO_CONNECTION);
    }
  }

  @Override
  public void failed() {
    close();
  }

  private boolean isConnected() throws IOException {
    connected = connected || channel.finishConnect();
    return connected;
  }

  private boolean isSent() throws IOException {
    if (toSend.hasRemaining()) {
      channel.write(toSend);
      key.interestOps(toSend.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
    }
    return !toSend.hasRemaining();
  }

  void close() {
    SelectorLoop.close(channel);
  }
}
