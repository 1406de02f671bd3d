package dev.rollcall.tools.simulate;

import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.Election;
import dev.rollcall.MemberHealth;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;
import java.util.concurrent.CompletableFuture;

/** A version of Rollcall that simulated processes can run: the current build or an earlier release. */
@FunctionalInterface
public interface MemberBuild {

  /** Creates the driver (the member's event loop) for a new simulated process. */
  Driver start(NodeContext context, MemberSettings settings, MemberEnvironment environment);

  /** The methods of {@link MemberDriver} that the simulator calls, independent of the build. */
  interface Driver extends AutoCloseable {
    long run();

    /** Runs due timers. Earlier releases lack this method, and run their timers in {@link #run}. */
    default long runTimers() {
      return Long.MAX_VALUE;
    }

    CompletableFuture<MembershipView> join();

    CompletableFuture<Void> leave();

    ProcessState process();

    NodeState state();

    MemberHealth health();

    Actors actors();

    /** @throws UnsupportedOperationException if the build has no elections */
    default Election election(String name) {
      throw new UnsupportedOperationException("a build without elections");
    }

    /** @throws UnsupportedOperationException if the build has no locks */
    default ClusterLock lock(String name) {
      throw new UnsupportedOperationException("a build without locks");
    }

    @Override
    void close();

    static Driver of(MemberDriver driver) {
      return new Driver() {
        @Override
        public long run() {
          return driver.run();
        }

        @Override
        public long runTimers() {
          return driver.runTimers();
        }

        @Override
        public CompletableFuture<MembershipView> join() {
          return driver.join();
        }

        @Override
        public CompletableFuture<Void> leave() {
          return driver.leave();
        }

        @Override
        public ProcessState process() {
          return driver.process();
        }

        @Override
        public NodeState state() {
          return driver.state();
        }

        @Override
        public MemberHealth health() {
          return driver.health();
        }

        @Override
        public Actors actors() {
          return driver.actors();
        }

        @Override
        public Election election(String name) {
          return driver.election(name);
        }

        @Override
        public ClusterLock lock(String name) {
          return driver.lock(name);
        }

        @Override
        public void close() {
          driver.close();
        }
      };
    }
  }
}
