package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.NodeState.ACTIVE;
import static dev.rollcall.NodeState.FAILED;
import static dev.rollcall.NodeState.JOINING;
import static dev.rollcall.NodeState.LEAVING;
import static dev.rollcall.NodeState.LEFT;
import static dev.rollcall.tools.history.Guarantee.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Guarantee.FUTURES_TELL_THE_TRUTH;
import static dev.rollcall.tools.history.Guarantee.RESIGNATION_ENDS_TERM;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.UNKNOWN_COMMITTED;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.UNKNOWN_COMMITTED_LATER;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.Fence;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.tools.simulate.cluster.InjectedFault;
import java.util.List;

/** Gives each commit of {@code join}, {@code leave} and {@code resign} a conflict and each unknown outcome. */
final class CommitOutcomeScenarios extends ClusterScript {
  /** A step retries its first conflict by itself, so only a repeated one reaches the member's tasks. */
  private static final int ATTEMPTS = 2;

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE})
  void the_first_join_survives_each_outcome_of_its_commit() {
    ScriptedMember n1 = outsider();
    Condition injected = failStepFrom(n1, LEFT);

    await(n1.join().succeeds());

    expect(injected.and(viewNumberIs(1)));
    await(n1.isPrimary());
  }

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE})
  void a_join_survives_each_outcome_of_its_commits() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = outsider();
    Condition injected = failStepFrom(n2, oneOf(LEFT, JOINING));

    await(n2.join().succeeds());

    expect(injected.and(viewNumberIs(2)));
    await(viewIs(List.of(n1, n2)));
  }

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE})
  void a_join_survives_each_outcome_of_removing_an_old_record() {
    ScriptedMember old = member();
    old.crash();
    ScriptedMember n1 = secondProcessOf(old);
    Condition injected = failStepFrom(n1, oneOf(ACTIVE, FAILED));

    await(n1.join().succeeds(), RECOVERY);

    expect(injected.and(viewIs(List.of(n1))));
  }

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE})
  void a_leave_survives_each_outcome_of_its_commits() {
    List<ScriptedMember> all = members(2);
    int index = oneOf(0, 1);
    ScriptedMember leaving = all.get(index);
    ScriptedMember staying = all.get(1 - index);
    // Between its two steps, a member writes the eviction key to mark the leave as graceful.
    Bytes record = keys().node(leaving.node());
    Commit commit = oneOf(new Commit(record, ACTIVE), new Commit(keys().eviction(leaving.node()), LEAVING),
        new Commit(record, LEAVING));
    Condition injected = fail(leaving, commit);

    await(leaving.leave().succeeds());

    expect(injected.and(viewNumberIs(3)));
    await(viewIs(List.of(staying)).and(staying.isPrimary()).and(staying.saw(1, "left " + leaving)));
  }

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE})
  void a_leave_undoes_a_join_whose_commit_has_just_failed() {
    ScriptedMember n1 = member();
    ScriptedMember n2 = outsider();
    Condition injected = failStepFrom(n2, oneOf(LEFT, JOINING));
    n2.join();
    await(injected);

    await(n2.leave().succeeds());

    keep(n2.isStoredAs(LEFT), LEASE);
    expect(viewIs(List.of(n1)).and(allCallsAreDone()));
  }

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE})
  void a_join_follows_a_leave_whose_commit_has_just_failed() {
    List<ScriptedMember> all = members(2);
    ScriptedMember n2 = all.get(1);
    Condition injected = failStepFrom(n2, oneOf(ACTIVE, LEAVING));
    n2.leave();
    await(injected);

    await(n2.join().succeeds());

    keep(n2.isStoredAs(ACTIVE), LEASE);
    expect(viewIs(all).and(allCallsAreDone()));
  }

  @Checks({FUTURES_TELL_THE_TRUTH, FUTURES_COMPLETE, RESIGNATION_ENDS_TERM})
  void a_resignation_survives_each_outcome_of_its_commit() {
    List<ScriptedMember> all = members(2);
    ScriptedMember n1 = all.get(0);
    Fence former = n1.api().fence().orElseThrow();
    Condition injected = fail(n1, new Commit(keys().primary(), ACTIVE));

    await(n1.resign().succeeds());

    expect(injected.and(not(n1.isPrimary())).and(not(passes(former))));
    await(all.get(1).isPrimary().and(termIs(2)));
  }

  /** The commit in which a member writes the key while its node is stored in this state. */
  private record Commit(Bytes key, NodeState state) {}

  private Condition failStepFrom(ScriptedMember member, NodeState state) {
    return fail(member, new Commit(keys().node(member.node()), state));
  }

  /** Arranges one of the faults for the commit, and returns the condition that it was injected. */
  private Condition fail(ScriptedMember member, Commit commit) {
    InjectedFault fault = oneOf(CONFLICT_COMMITS, UNKNOWN_NOT_COMMITTED, UNKNOWN_COMMITTED, UNKNOWN_COMMITTED_LATER);
    run().log("* " + fault + " awaits the commit in which " + member + " writes " + Keys.describe(commit.key)
        + " while it is " + commit.state.specName());
    member.machine().storeFaults().target(fault, ATTEMPTS, commit.key, member.isStoredAs(commit.state).test());
    return new Condition(fault + " was injected", () -> run().fleet().injectedFaults().containsKey(fault));
  }

  private Keys keys() {
    return run().fleet().keys();
  }
}
