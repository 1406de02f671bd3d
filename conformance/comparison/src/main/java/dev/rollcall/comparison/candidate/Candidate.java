package dev.rollcall.comparison.candidate;

import com.apple.foundationdb.FDB;
import dev.rollcall.comparison.candidate.Event.Kind;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The main class of a candidate process. It reads {@link Instruction}s and prints {@link Event}s. */
public final class Candidate {
  /** The version of FoundationDB's API that the comparison needs. */
  public static final int FDB_API_VERSION = 730;

  private static final long WRITE_PERIOD = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long LEADER_CHECK_PERIOD = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long FOLLOWER_CHECK_PERIOD = TimeUnit.MILLISECONDS.toNanos(50);
  /** If two leadership checks are further apart than this, the process is assumed to have been paused. */
  private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(500);

  private final String id;
  private final Recipe recipe;
  private final List<Thread> workers = new ArrayList<>();
  private volatile boolean working;

  private Candidate(String id, Recipe recipe) {
    this.id = id;
    this.recipe = recipe;
  }

  /**
   * Runs a leader election candidate. The arguments are the product, the candidate's id, the store's address and the
   * lease in seconds.
   */
  public static void main(String[] args) throws Exception {
    haltOnFailure();
    String id = args[1];
    String address = args[2];
    Duration lease = Duration.ofSeconds(Long.parseLong(args[3]));
    Recipe recipe = switch (Peer.valueOf(args[0])) {
      case ROLLCALL -> new RollcallRecipe(id, FDB.selectAPIVersion(FDB_API_VERSION).open(address), lease, false);
      case ELECTION -> new RollcallRecipe(id, FDB.selectAPIVersion(FDB_API_VERSION).open(address), lease, true);
      case CURATOR -> new CuratorRecipe(id, address, lease);
      case ETCD -> new EtcdRecipe(id, address, lease);
      case LEASE -> new LeaseRecipe(id, FDB.selectAPIVersion(FDB_API_VERSION).open(address), lease);
    };
    new Candidate(id, recipe).serve(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    System.exit(0);
  }

  /** Ends the process if the calling thread fails. The client libraries have threads that would keep it alive. */
  public static void haltOnFailure() {
    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
  }

  /** Executes the benchmark harness's commands until the harness exits or requests a graceful shutdown. */
  private void serve(BufferedReader instructions) throws Exception {
    report(Kind.READY, 0, System.nanoTime());
    for (String line = instructions.readLine(); line != null; line = instructions.readLine()) {
      stopWorkers();
      switch (Instruction.valueOf(line)) {
        case IDLE -> {}
        case WRITE -> start(() -> write(true));
        case WRITE_AND_REPORT -> start(() -> write(true), () -> write(false), this::reportLeadership);
        case LEAVE -> {
          report(Kind.LEAVING, 0, System.nanoTime());
          recipe.leave();
          return;
        }
      }
    }
  }

  private void start(Runnable... tasks) {
    working = true;
    for (Runnable task : tasks) {
      Thread worker = new Thread(task);
      workers.add(worker);
      worker.start();
    }
  }

  private void stopWorkers() throws InterruptedException {
    working = false;
    for (Thread worker : workers) {
      worker.join();
    }
    workers.clear();
  }

  /** Reports each change of leadership, and the result of the first leadership check after a pause. */
  private void reportLeadership() {
    boolean wasLeader = false;
    long previous = System.nanoTime();
    while (working) {
      // Read the clock first. Otherwise a leadership check could run before a pause but get a timestamp after it.
      long now = System.nanoTime();
      boolean leader = recipe.isLeader();
      if (leader != wasLeader || now - previous > PAUSE) {
        report(leader ? Kind.LEADER : Kind.FOLLOWER, 0, now);
      }
      wasLeader = leader;
      previous = now;
      LockSupport.parkNanos(leader ? LEADER_CHECK_PERIOD : FOLLOWER_CHECK_PERIOD);
    }
  }

  private void write(boolean fenced) {
    long next = System.nanoTime();
    while (working) {
      try {
        long value = recipe.isLeader() ? recipe.increment(fenced) : Recipe.REJECTED;
        if (value != Recipe.REJECTED) {
          report(fenced ? Kind.FENCED_WRITE : Kind.UNFENCED_WRITE, value, System.nanoTime());
        }
      } catch (Exception e) {
        System.err.println("A write failed: " + e); // Expected after a pause, when the session has expired.
      }
      next = Math.max(next + WRITE_PERIOD, System.nanoTime());
      LockSupport.parkNanos(next - System.nanoTime());
    }
  }

  private void report(Kind kind, long value, long nanos) {
    System.out.println(new Event(id, kind, value, nanos).line());
  }
}
