package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ClusterMember;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.runtime.Assembly;
import dev.rollcall.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A version of Rollcall that simulated processes can run: the current build or the previous release. */
@FunctionalInterface
public interface MemberBuild {
  Started start(Assembly assembly);

  /** Returns the store for its members and observers, given a process's connection. A variant may decorate that. */
  default Store connect(Store connection) {
    return connection;
  }

  /** Returns the membership actions that its members take. */
  default Protocol protocol() {
    return Protocol.standard();
  }

  /** Returns the steps that its specification counts on. */
  default List<FairStep> fairSteps() {
    return LivenessSpec.fairSteps();
  }

  /** Returns the same build, with the fair steps of the specification in this directory. */
  default MemberBuild specifiedIn(Path specDir) {
    record Specified(MemberBuild build, Protocol protocol, List<FairStep> fairSteps) implements MemberBuild {
      @Override
      public Started start(Assembly assembly) {
        return build.start(assembly);
      }

      @Override
      public Store connect(Store connection) {
        return build.connect(connection);
      }
    }
    return new Specified(this, protocol(), LivenessSpec.fairSteps(specDir));
  }

  /**
   * A running member.
   *
   * @param api what an application gets
   * @param state reads the protocol state behind it
   * @param requests requests an action, whichever method of the API stands for it
   */
  record Started(ClusterMember api, Supplier<ProcessState> state, Consumer<ActionRequest> requests) {}
}
