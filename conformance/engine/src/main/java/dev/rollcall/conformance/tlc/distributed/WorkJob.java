package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Distributed.WorkerRun;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.distributed.RmiEndpoint.Dialer;
import dev.rollcall.conformance.tlc.distributed.ServerApi.Job;
import dev.rollcall.conformance.tlc.engine.ActionTable;
import dev.rollcall.conformance.tlc.engine.LoadedSpec;
import dev.rollcall.conformance.tlc.engine.Recorder;
import dev.rollcall.conformance.tlc.engine.SpecErrors;
import dev.rollcall.conformance.tlc.engine.TlcVersion;
import java.io.IOException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.NotBoundException;
import java.rmi.RemoteException;
import java.rmi.registry.LocateRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import util.UniqueString;

/** The worker side of a distributed run: connects to the server, fetches the spec, and expands states on request. */
final class WorkJob {
  private static final long POLL_MILLIS = 200;
  private static final int POLLS_PER_PING = 10;

  private final WorkerRun run;
  private final Path scratch;
  private final String server;
  private final AtomicLong expanded = new AtomicLong();
  private final CountDownLatch ended = new CountDownLatch(1);

  WorkJob(WorkerRun run, Path scratch) {
    this.run = run;
    this.scratch = scratch;
    this.server = run.serverHost() + ":" + run.serverPort();
  }

  /** Runs until the server ends the run, and returns the number of states expanded. */
  long perform() throws IOException, InterruptedException {
    ServerLink link = ServerLink.open(run);
    ServerApi serverApi = link.serverApi();
    // Do this before interning any string. TLC orders strings by intern number, so all processes must use the same
    // numbers.
    UniqueString.setSource(serverApi);
    Recorder.install(message -> report(message, serverApi));
    Job job = job(serverApi);
    TlcRun model = job.unpack(Files.createDirectory(scratch.resolve("spec")));
    LoadedSpec spec = load(model);
    ActionTable actions = new ActionTable(spec.tool());
    List<BlockWorker> workers = new ArrayList<>();
    try (RmiEndpoint port = new RmiEndpoint(run.host().orElse(link.localAddress()), run.port())) {
      for (int i = 0; i < run.threads(); i++) {
        BlockWorker worker =
            new BlockWorker(spec, actions, serverApi, job.deadlock(), expanded::addAndGet, ended::countDown);
        workers.add(worker);
        port.export(worker);
        serverApi.join(worker, port.name() + "/" + i);
        run.listener().joined(port.name() + "/" + i, i + 1);
      }
      awaitEnd(serverApi);
    } finally {
      workers.forEach(BlockWorker::close);
    }
    return expanded.get();
  }

  private static void report(TlcMessage message, ServerApi serverApi) {
    try {
      serverApi.report(message);
    } catch (RemoteException e) {
      // The next ping reports the lost server. An exception here would look like an error in the spec.
    }
  }

  /** Loads the spec. Even a valid spec can fail here, because interning calls the server, which may have exited. */
  private LoadedSpec load(TlcRun model) {
    try {
      return LoadedSpec.load(model, scratch, Optional.empty());
    } catch (RuntimeException | ExceptionInInitializerError e) {
      throw new ClusterException("the spec of the server at " + server + " cannot be loaded here, perhaps because the "
          + "run has ended: " + SpecErrors.message(e));
    }
  }

  private Job job(ServerApi serverApi) throws RemoteException {
    try {
      return serverApi.job(TlcVersion.name());
    } catch (IllegalArgumentException e) {
      throw new ClusterException(e.getMessage());
    }
  }

  private void awaitEnd(ServerApi serverApi) throws InterruptedException {
    ExecutorService pings = Executors.newSingleThreadExecutor();
    try {
      for (int polls = 1; !ended.await(POLL_MILLIS, TimeUnit.MILLISECONDS); polls++) {
        if (run.cancelled().getAsBoolean()) {
          return;
        }
        if (polls % POLLS_PER_PING == 0
            && pings.submit(serverApi::isOver).get(run.patience().toMillis(), TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    } catch (ExecutionException e) {
      if (ended.getCount() > 0) {
        throw new ClusterException("the server at " + server + " is lost: " + SpecErrors.message(e.getCause()));
      }
    } catch (TimeoutException e) {
      throw new ClusterException("the server at " + server + " has been silent for "
          + run.patience().toSeconds() + " s");
    } finally {
      pings.shutdownNow();
    }
  }

  /**
   * A connection to the server.
   *
   * @param localAddress the local address of the connection, at which the server can probably reach this machine
   */
  private record ServerLink(ServerApi serverApi, String localAddress) {
    private static final long RETRY_MILLIS = 500;

    /**
     * Connects to the server, retrying until the run's timeout.
     *
     * @throws ClusterException if the timeout expires, or another service listens on the port
     */
    static ServerLink open(WorkerRun run) throws InterruptedException {
      Dialer dialer = new Dialer(run.serverHost());
      long deadline = System.currentTimeMillis() + run.patience().toMillis();
      while (true) {
        String reason;
        try (Socket probe = dialer.createSocket(run.serverHost(), run.serverPort())) {
          String local = probe.getLocalAddress().getHostAddress();
          return new ServerLink(find(run, dialer), local);
        } catch (UnknownHostException e) {
          throw new ClusterException("unknown host " + run.serverHost());
        } catch (RemoteException e) {
          throw new ClusterException("the service at " + run.serverHost() + ":" + run.serverPort()
              + " is not a rollcall server of this build: " + e.getMessage().replaceAll("\\s+", " "));
        } catch (NotBoundException e) {
          reason = "it is not ready";
        } catch (IOException e) {
          reason = e.getMessage();
        }
        if (run.cancelled().getAsBoolean() || System.currentTimeMillis() >= deadline) {
          throw new ClusterException("no server can be reached at " + run.serverHost() + ":" + run.serverPort()
              + " within " + run.patience().toSeconds() + " s: " + reason
              + ". Start a run there that listens at this address.");
        }
        Thread.sleep(RETRY_MILLIS);
      }
    }

    private static ServerApi find(WorkerRun run, Dialer dialer) throws RemoteException, NotBoundException {
      return (ServerApi) LocateRegistry.getRegistry(run.serverHost(), run.serverPort(), dialer).lookup(ServerApi.NAME);
    }
  }
}
