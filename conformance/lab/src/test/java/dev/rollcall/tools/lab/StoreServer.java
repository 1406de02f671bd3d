package dev.rollcall.tools.lab;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.CommitOutcome.Committed;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Serves an embedded store to other local processes, with one TCP connection per transaction. */
final class StoreServer implements AutoCloseable {
  private final MemoryStore store = new MemoryStore();
  private final ServerSocket server;

  StoreServer() {
    try {
      this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    new Thread(this::listen, "shared store").start();
  }

  /** Runs a command against a store server. The first argument is the server's port. */
  public static void main(String[] args) {
    int port = Integer.parseInt(args[0]);
    System.exit(Rollcall.commandLine(CommandRun.environment(place -> client(port)))
        .execute(Arrays.copyOfRange(args, 1, args.length)));
  }

  int port() {
    return server.getLocalPort();
  }

  private void listen() {
    try {
      while (true) {
        Socket client = server.accept();
        new Thread(() -> serve(client), "transaction").start();
      }
    } catch (IOException e) {
      // The server socket was closed.
    }
  }

  private void serve(Socket client) {
    try (client; Transaction transaction = store.begin()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      while (true) {
        String method = in.readUTF();
        write(client, "", answer(transaction, method, read(in)));
      }
    } catch (IOException e) {
      // The client has closed the transaction or died.
    }
  }

  private static List<Bytes> answer(Transaction transaction, String method, List<Bytes> args) {
    ReadView view = method.startsWith("snapshot") ? transaction.snapshot() : transaction;
    switch (method) {
      case "get", "snapshot get" -> {
        return Stream.ofNullable(view.get(args.get(0))).toList();
      }
      case "getRange", "snapshot getRange" -> {
        return view.getRange(new KeyRange(args.get(0), args.get(1)), (int) args.get(2).littleEndianLong(),
            args.get(3).equals(Bytes.EMPTY)).stream().flatMap(entry -> Stream.of(entry.key(), entry.value())).toList();
      }
      case "tryCommit" -> {
        return transaction.tryCommit() instanceof Committed committed
            ? List.of(committed.equals(Committed.READ_ONLY) ? Bytes.EMPTY : committed.versionstamp().toBytes())
            : List.of();
      }
      case "set" -> transaction.set(args.get(0), args.get(1));
      case "clearRange" -> transaction.clearRange(new KeyRange(args.get(0), args.get(1)));
      case "add" -> transaction.add(args.get(0), args.get(1).littleEndianLong());
      case "setVersionstampedKey" -> transaction.setVersionstampedKey(args.get(0), args.get(1), args.get(2));
      case "addReadConflict" -> transaction.addReadConflict(new KeyRange(args.get(0), args.get(1)));
      case "addWriteConflict" -> transaction.addWriteConflict(new KeyRange(args.get(0), args.get(1)));
      default -> throw new IllegalArgumentException(method);
    }
    return List.of();
  }

  private static void write(Socket to, String method, List<Bytes> values) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(to.getOutputStream()));
    if (!method.isEmpty()) {
      out.writeUTF(method);
    }
    out.writeInt(values.size());
    for (Bytes value : values) {
      out.writeInt(value.length());
      out.write(value.toByteArray());
    }
    out.flush();
  }

  private static List<Bytes> read(DataInputStream in) throws IOException {
    List<Bytes> values = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(Bytes.of(in.readNBytes(in.readInt())));
    }
    return values;
  }

  Store client() {
    return client(port());
  }

  private static Store client(int port) {
    return new Store() {
      @Override
      public Transaction begin() {
        try {
          return new RemoteTransaction(new Socket(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
          throw new StoreUnavailableException("no connection", e);
        }
      }

      @Override
      public void close() {}
    };
  }

  private record RemoteView(Socket server, String prefix) implements ReadView {
    List<Bytes> ask(String method, Bytes... args) {
      try {
        write(server, prefix + method, List.of(args));
        return read(new DataInputStream(server.getInputStream()));
      } catch (IOException e) {
        throw new StoreUnavailableException("the connection is lost", e);
      }
    }

    @Override
    public Bytes get(Bytes key) {
      return ask("get", key).stream().findFirst().orElse(null);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      List<Bytes> flat = ask("getRange", range.begin(), range.end(), Bytes.littleEndian(limit),
          reverse ? Bytes.EMPTY : Bytes.of((byte) 0));
      List<KeyValue> entries = new ArrayList<>();
      for (int i = 0; i < flat.size(); i += 2) {
        entries.add(new KeyValue(flat.get(i), flat.get(i + 1)));
      }
      return entries;
    }
  }

  private record RemoteTransaction(Socket server, RemoteView view) implements Transaction {
    RemoteTransaction(Socket server) {
      this(server, new RemoteView(server, ""));
    }

    @Override
    public ReadView snapshot() {
      return new RemoteView(server, "snapshot ");
    }

    @Override
    public Bytes get(Bytes key) {
      return view.get(key);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      return view.getRange(range, limit, reverse);
    }

    @Override
    public void set(Bytes key, Bytes value) {
      view.ask("set", key, value);
    }

    @Override
    public void clear(Bytes key) {
      clearRange(KeyRange.single(key));
    }

    @Override
    public void clearRange(KeyRange range) {
      view.ask("clearRange", range.begin(), range.end());
    }

    @Override
    public void add(Bytes key, long delta) {
      view.ask("add", key, Bytes.littleEndian(delta));
    }

    @Override
    public void setVersionstampedKey(Bytes prefix, Bytes suffix, Bytes value) {
      view.ask("setVersionstampedKey", prefix, suffix, value);
    }

    @Override
    public void addReadConflict(KeyRange range) {
      view.ask("addReadConflict", range.begin(), range.end());
    }

    @Override
    public void addReadConflict(Bytes key) {
      addReadConflict(KeyRange.single(key));
    }

    @Override
    public void addWriteConflict(KeyRange range) {
      view.ask("addWriteConflict", range.begin(), range.end());
    }

    @Override
    public void addWriteConflict(Bytes key) {
      addWriteConflict(KeyRange.single(key));
    }

    /** Returns a watch that never fires. Members still see changes, because they also poll. */
    @Override
    public CompletableFuture<Void> watch(Bytes key) {
      return new CompletableFuture<>();
    }

    @Override
    public CommitOutcome tryCommit() {
      try {
        List<Bytes> committed = view.ask("tryCommit");
        return committed.isEmpty() ? CommitOutcome.Conflict.INSTANCE
            : committed.get(0).equals(Bytes.EMPTY) ? Committed.READ_ONLY
                : new Committed(Versionstamp.at(committed.get(0), 0));
      } catch (StoreUnavailableException e) {
        return CommitOutcome.Unknown.INSTANCE;
      }
    }

    @Override
    public void close() {
      try {
        server.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
