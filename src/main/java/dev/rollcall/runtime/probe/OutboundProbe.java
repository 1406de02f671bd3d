package dev.rollcall.runtime.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * One probe of one peer: connects, asks, and reads the answer. It reports its end once to the caller that started it,
 * which must close it.
 */
final class OutboundProbe implements SelectorLoop.Handler {
  private final ProbeFrame question;
  private final Handshake handshake;
  private final Ended ended;
  private final ByteBuffer toSend;
  private final FrameCodec.Buffer received = new FrameCodec.Buffer();
  private final SocketChannel channel;
  private final SelectionKey key;
  private boolean connected;

  /** Receives the result of a probe. */
  interface Ended {
    /** @param mutual false if the peer says that it gets no answers from this process */
    void answered(boolean mutual);

    void unanswered(ProbeRefusal reason);
  }

  /**
   * Starts to connect. Reports the result later, never from within this call.
   *
   * @throws IOException if no connection can be made
   */
  OutboundProbe(InetSocketAddress to, ProbeFrame question, Handshake handshake, SelectorLoop loop, Ended ended)
      throws IOException {
    this.question = question;
    this.handshake = handshake;
    this.ended = ended;
    this.toSend = ByteBuffer.wrap(handshake.encode(question));
    this.channel = SocketChannel.open();
    this.key = loop.register(channel, 0, this);
    try {
      key.interestOps(channel.connect(to) ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT);
    } catch (IOException | IllegalArgumentException e) {
      // The second exception means that this machine does not support this kind of address.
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
          ended.answered(handshake.isMutual(question, answer.get()));
        }
      }
    } catch (FrameRefusedException e) {
      ended.unanswered(e.reason());
    } catch (IOException e) {
      ended.unanswered(connected ? ProbeRefusal.CUT_OFF : ProbeRefusal.NO_CONNECTION);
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

  /** Closes the connection, if the probe has ended or is no longer needed. */
  void close() {
    SelectorLoop.close(channel);
  }
}
