package dev.rollcall.tools.simulate;

import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.RunningMember.Assembly;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Wraps a Rollcall build and checks the events delivered to its membership listeners. Views must arrive in sequence,
 * and the reported changes must match the difference between consecutive views. Not thread-safe.
 */
final class ListenerChecks implements MemberBuild {
  private final MemberBuild build;
  private final List<String> violations = new ArrayList<>();
  private int skipped;

  ListenerChecks(MemberBuild build) {
    this.build = build;
  }

  /** Describes each inconsistent event that a listener received. */
  List<String> violations() {
    return violations;
  }

  /** Returns how often view numbers were skipped because of a gap in the store's change log. */
  int skipped() {
    return skipped;
  }

  @Override
  public Started start(Assembly assembly) {
    MemberEnvironment all = assembly.environment();
    Checked checked = new Checked(assembly.context().self());
    MembershipListener both = (MembershipListener) Proxy.newProxyInstance(
        MembershipListener.class.getClassLoader(), new Class<?>[] {MembershipListener.class},
        (proxy, method, arguments) -> {
          try {
            method.invoke(checked, arguments);
            return method.invoke(all.listener(), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
    return build.start(Builds.with(assembly, "environment", Builds.with(all, "listener", both)));
  }

  private final class Checked implements MembershipListener {
    private final NodeId self;
    private final Set<NodeId> members = new TreeSet<>();
    private MembershipView view = MembershipView.NONE;

    Checked(NodeId self) {
      this.self = self;
    }

    @Override
    public void viewChanged(MembershipView before, MembershipView after) {
      boolean begins = before.equals(MembershipView.NONE);
      if (!begins && (!before.equals(view) || !members.equals(view.members())) || after.number() <= before.number()) {
        violations.add(self + " received " + members + " in " + view + ", and then " + before + " and " + after);
      }
      skipped += begins || after.number() == before.number() + 1 ? 0 : 1;
      view = after;
      members.clear();
      // A listener gets no join events for the nodes that are already members in its first view.
      members.addAll(begins ? after.members() : before.members());
    }

    @Override
    public void changed(MembershipChange change, MembershipView after) {
      boolean joined = change.kind() == MembershipChange.Kind.JOINED;
      boolean isNews = joined ? members.add(change.node()) : members.remove(change.node());
      if (!after.equals(view) || !isNews && !change.node().equals(self)) {
        violations.add(self + " received " + change + " in " + after + " after " + view);
      }
    }
  }
}
