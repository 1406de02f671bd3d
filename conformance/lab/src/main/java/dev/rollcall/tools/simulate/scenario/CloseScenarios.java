package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.CLOSE_LEAVES;
import static dev.rollcall.tools.history.Guarantee.CLOSE_WAITS_FOR_OTHER_WORK;
import static dev.rollcall.tools.history.Guarantee.EVERY_CALLER_LEAVES;
import static dev.rollcall.tools.history.Guarantee.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.simulate.scenario.WorkKind.JOB;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.scenario.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.scenario.WorkKind.WORKER;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.simulate.cluster.BuilderOption;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Scenarios for {@code close()} without {@code leaveOnClose}. In the other scenarios, that option is zero. */
final class CloseScenarios extends ClusterScript {
  @Checks(CLOSE_LEAVES)
  void close_hands_over_the_work_and_leaves() {
    WorkKind kind = oneOf(WorkKind.values());
    ScriptedMember n1 = closing(kind);
    ScriptedMember n2 = member(kind);
    n1.take("x");
    n2.request("x");

    await(n1.close().succeeds());
    expect(not(n1.isInView()).and(n1.saw("stop x", "left n1")).and(not(n1.saw("leaseLost"))));
    await(n2.works("x"), MOMENT);
  }

  @Checks(CLOSE_LEAVES)
  void close_completes_a_leave_that_is_in_progress() {
    ScriptedMember n1 = closing(WORKER);
    n1.leave();
    passRoundTrips(oneOf(1, 2, 3, 4, 5, 6));

    await(n1.close().succeeds());
    expect(not(n1.isInView()));
  }

  @Checks(CLOSE_LEAVES)
  void close_leaves_after_the_drain_timeout_if_the_drain_hook_hangs() {
    ScriptedMember n1 = closing(WORKER, builder -> builder.drain(CompletableFuture::new));

    awaitAt(n1.close().succeeds(), now().plus(DRAIN_TIMEOUT), MOMENT);
    expect(not(n1.isInView()));
  }

  @Checks(CLOSE_LEAVES)
  void close_gives_up_half_a_lease_after_the_drain_timeout() {
    ScriptedMember n1 = closing(WORKER);
    Runnable repair = damage(Keys::primary);

    awaitAt(n1.close().succeeds(), now().plus(DRAIN_TIMEOUT).plus(LEASE.dividedBy(2)), MOMENT);
    repair.run();
    expect(n1.isInView());
  }

  @Checks(CLOSE_LEAVES)
  void the_leave_of_close_ends_with_the_lease() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("x");
    n1.cut();
    either(() -> {}, () -> await(not(n1.hasLease()), LEASE));

    Call<?> close = n1.close();
    await(not(n1.hasLease()), LEASE);
    await(close.succeeds(), MOMENT);
  }

  @Checks(CLOSE_LEAVES)
  void the_leave_of_close_outlasts_a_short_outage() {
    ScriptedMember n1 = closing(WORKER);
    n1.cut();
    Call<?> close = n1.close();
    pass(SOON);

    n1.heal();
    await(close.succeeds(), LEASE);
    expect(not(n1.isInView()));
  }

  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK, NOTHING_STARTS_AFTER_CLOSE})
  void every_caller_waits_for_the_other_work_and_leaves() {
    ScriptedMember n1 = closing(WORKER);
    ScriptedMember n2 = member(WORKER);
    WorkKind other = oneOf(WORKER, JOB);
    n1.take(other, "other");
    n2.request(other, "other");
    n1.block("stop other");

    closeFromAnyCaller(n1);
    await(n1.saw("stop other"));
    keep(not(n1.saw("close() returns")), SOON);
    n1.unblock("stop other");

    await(n1.saw("close() returns"));
    expect(not(n1.owns("other")));
    n1.request(LEADER, "late");
    await(not(n1.isInView()).and(n2.works("other")));
  }

  private void closeFromAnyCaller(ScriptedMember member) {
    Runnable close = () -> closeAndReturn(member);
    either(() -> member.threads().start("close()", close),
        () -> {
          member.on("primaryLost n1", close::run);
          member.resign();
        },
        () -> member.call("locate(), then close()", api -> api.actors().locate(ActorId.of("x")).thenRun(close)),
        () -> closeInStart(member, WORKER), () -> closeInStop(member, WORKER),
        () -> closeInStart(member, LEADER), () -> closeInStop(member, LEADER),
        () -> closeInStart(member, JOB), () -> closeInStart(member, LOCK));
  }

  private static void closeInStart(ScriptedMember member, WorkKind kind) {
    member.on("start x", () -> closeAndReturn(member));
    member.request(kind, "x");
  }

  private static void closeInStop(ScriptedMember member, WorkKind kind) {
    member.take(kind, "x");
    member.on("stop x", () -> closeAndReturn(member));
    member.release("x");
  }

  /** A caller whose work has the name {@code own}, and other work of the given kind and name. */
  private record Namesakes(Caller caller, Name own, WorkKind kind, String name) {
    /** Returns the pairs that can run at once. An actor has one worker, and an election one callback at a time. */
    static List<Namesakes> all() {
      Name actor = Name.actor("x");
      Name election = Name.election("x");
      Name lock = Name.lock("x");
      // A lock has two names: the one that the application gives it, and that of its election.
      String ofLock = lock.id().value();
      return Stream.of(of(Caller.OPEN, actor, "x", LEADER, JOB, LOCK), of(Caller.CLOSE, actor, "x", LEADER, JOB),
          of(Caller.GAINED, election, "x", WORKER, JOB), of(Caller.LOST, election, "x", WORKER, JOB),
          of(Caller.JOB, election, "x", WORKER, LEADER, JOB, LOCK), of(Caller.HOLDER, lock, "x", WORKER, JOB),
          of(Caller.OPEN, Name.actor(ofLock), "x", LOCK), of(Caller.HOLDER, lock, ofLock, WORKER),
          of(Caller.HOLDER, Name.lock("y"), "x", LOCK)).flatMap(pairs -> pairs).toList();
    }

    private static Stream<Namesakes> of(Caller caller, Name own, String name, WorkKind... kinds) {
      return Stream.of(kinds).map(kind -> new Namesakes(caller, own, kind, name));
    }
  }

  /** The threads of the caller and of the other work have the same name too. */
  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK})
  void close_waits_for_other_work_that_shares_the_caller_s_name() {
    Namesakes pair = oneOf(Namesakes.all());
    ScriptedMember n1 = closing(WORKER);
    Runnable stopOther = () -> asNamesake(() -> n1.callback("stop other"));
    if (pair.kind() == JOB) {
      // It blocks before its stop callback, which would race with the caller's if both belong to one election.
      n1.application().runJob(run().declare(pair.name(), JOB), () -> {
        n1.job("other");
        stopOther.run();
      });
      await(n1.saw("other"));
    } else {
      n1.take(pair.kind(), pair.name());
    }
    n1.block("stop other");

    callFrom(n1, pair.caller(), pair.own(), () -> {
      n1.on("stop " + pair.name(), stopOther::run);
      n1.callback("close() begins");
      asNamesake(() -> closeAndReturn(n1));
    });
    await(n1.saw("close() begins").and(n1.saw("stop other")));
    keep(not(n1.saw("close() returns")).and(n1.isPrimary()).and(isAssigned(pair.own())), SOON);
    n1.unblock("stop other");

    await(n1.saw("close() returns").and(not(n1.isInView())));
  }

  /** Runs the code once. It bypasses {@link ScriptedMember#request}, which allows one kind of work for each name. */
  private static void callFrom(ScriptedMember member, Caller caller, Name own, Runnable code) {
    Application application = member.application();
    Consumer<Method> call =
        method -> member.call(method + " " + own, _ -> application.call(method, own, member.node()).future());
    if (caller == Caller.CLOSE || caller == Caller.LOST) {
      member.on("start " + own.given(),
          () -> member.inBackground(() -> call.accept(own.isElection() ? Method.RESIGN : Method.DEACTIVATE)));
      member.on("stop " + own.given(), code::run);
    } else {
      member.on("start " + own.given(), code::run);
    }
    switch (caller) {
      case OPEN, CLOSE -> call.accept(Method.ACTIVATE);
      case GAINED, LOST -> {
        application.listen(own);
        call.accept(Method.CAMPAIGN);
      }
      case JOB -> application.runJob(own, () -> member.job("own"));
      case HOLDER -> member.lock(own.given()).acquire();
      case LISTENER, STAGE -> throw new IllegalArgumentException("the " + caller + " has no name");
    }
  }

  private static void asNamesake(Runnable code) {
    Thread thread = Thread.currentThread();
    String name = thread.getName();
    thread.setName("namesake");
    try {
      code.run();
    } finally {
      thread.setName(name);
    }
  }

  private Condition isAssigned(Name name) {
    return new Condition("the store assigns the caller's " + name + " to a member",
        () -> run().fleet().history().placement(name).host().filter(host -> !host.isReleased()).isPresent());
  }

  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK})
  void a_second_close_joins_the_leave() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("other");
    n1.take(oneOf(WORKER, LEADER, JOB, LOCK), "x");
    n1.block("stop other");
    n1.on("stop x", () -> closeAndReturn(n1));

    Call<?> first = n1.close();
    keep(not(first.isDone()).and(not(n1.saw("close() returns"))), SOON);
    n1.unblock("stop other");

    await(first.succeeds().and(n1.saw("close() returns")).and(not(n1.isInView())));
  }

  @Checks(NOTHING_STARTS_AFTER_CLOSE)
  void a_term_reaches_no_further_listener_after_one_has_closed_the_member() {
    ScriptedMember n1 = closing(LEADER);

    closeInStart(n1, LEADER);
    n1.listen("x");

    await(n1.saw("close() returns").and(not(n1.isInView())));
    expect(not(n1.saw("gained")));
  }

  @Checks(CLOSE_WAITS_FOR_OTHER_WORK)
  void a_holder_keeps_its_lock_until_the_other_work_has_stopped() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("other");
    n1.block("stop other");

    closeInStart(n1, LOCK);
    await(n1.saw("stop other"));
    keep(n1.owns("x").and(not(n1.saw("close() returns"))), LEASE.plus(SOON));
    n1.unblock("stop other");

    await(n1.saw("close() returns"));
    expect(not(n1.isInView()));
  }

  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK})
  void a_callback_or_job_waits_for_a_lease_and_the_leave_follows() {
    ScriptedMember n1 = closing(WORKER);
    n1.take("other");
    n1.block("stop other");

    closeInStart(n1, oneOf(WORKER, LEADER, JOB));
    await(n1.saw("start x"));
    awaitAt(n1.saw("close() returns"), now().plus(LEASE).minus(AT_ONCE), MOMENT);
    keep(n1.isInView(), SOON);
    n1.unblock("stop other");

    await(not(n1.isInView()));
  }

  @Checks(CLOSE_WAITS_FOR_OTHER_WORK)
  void a_callback_or_job_returns_after_the_resignation_and_the_drain_hook() {
    CompletableFuture<Void> drained = new CompletableFuture<>();
    ScriptedMember n1 = closing(WORKER, builder -> builder.drain(() -> drained));

    closeInStart(n1, oneOf(WORKER, LEADER, JOB));
    await(n1.saw("primaryLost n1"));
    keep(not(n1.saw("close() returns")).and(not(n1.isPrimary())), LEASE.minus(SOON));
    drained.complete(null);

    await(n1.saw("close() returns"), MOMENT);
    await(not(n1.isInView()));
  }

  /** The member cannot know that this stage holds the lock for which it waits. */
  @Checks(EVERY_CALLER_LEAVES)
  void a_stage_with_an_asynchronous_lock_waits_for_a_lease_and_leaves() {
    ScriptedMember n1 = closing(WORKER);

    n1.call("acquireAsync(), then close()", api -> api.lock("y").acquireAsync().thenAccept(held -> {
      try (held) {
        closeAndReturn(n1);
      }
    }));

    await(n1.saw("close() returns").and(not(n1.isInView())), LEASE.plus(SOON));
  }

  @Checks(CLOSE_LEAVES)
  void a_thread_that_has_closed_its_lock_leaves() {
    ScriptedMember n1 = closing(WORKER);

    await(n1.onThread("acquire and close a lock, then close()", () -> {
      n1.api().lock("y").acquire().close();
      n1.closeHere();
      return null;
    }).succeeds());
    expect(not(n1.isInView()));
  }

  @Checks(EVERY_CALLER_LEAVES)
  void members_close_each_other_from_their_work() {
    WorkKind kind = oneOf(WORKER, LEADER, JOB);
    List<ScriptedMember> all = Stream.generate(() -> closing(kind)).limit(oneOf(2, 3)).toList();
    List<List<ScriptedMember>> orders = oneOf(List.of(all), List.of(all, all.reversed()));
    for (ScriptedMember member : all) {
      for (List<ScriptedMember> order : orders) {
        String name = member + "-closes-" + order.getFirst();
        member.take(name);
        member.on("stop " + name, () -> closeAll(member, order));
      }
    }
    ScriptedMember n1 = all.getFirst();

    either(() -> n1.release("n1-closes-n1"), n1::close);

    all.forEach(member -> await(member.saw(orders.size(), "all are closed").and(not(member.isInView()))));
  }

  @Checks(EVERY_CALLER_LEAVES)
  void members_close_each_other_in_a_cycle() {
    List<ScriptedMember> all = Stream.generate(() -> closing(JOB)).limit(oneOf(3, 4)).toList();
    for (ScriptedMember member : all) {
      ScriptedMember next = all.get((all.indexOf(member) + 1) % all.size());
      member.take("x-" + member);
      member.on("stop x-" + member, () -> closeAll(member, List.of(next)));
    }

    all.getFirst().release("x-n1");

    all.forEach(member -> await(member.saw("all are closed").and(not(member.isInView()))));
  }

  /** The leave waits for the listener's thread. Without a leave, the wait for the final callbacks does. */
  @Checks(EVERY_CALLER_LEAVES)
  void members_close_each_other_from_their_listeners() {
    boolean leaves = oneOf(true, false);
    ScriptedMember n1 = leaves ? closing(WORKER) : member();
    ScriptedMember n2 = member();
    n2.on("primaryLost n2", () -> closeAll(n2, List.of(n1, n2)));
    n1.block("primaryLost n1");
    n1.on("primaryLost n1", () -> closeAll(n1, List.of(n1, n2)));
    n1.resign();
    await(n2.isPrimary(), POLL.plus(SOON));

    n1.unblock("primaryLost n1");

    await(n1.saw("all are closed").and(n2.saw("all are closed")));
    if (leaves) {
      await(not(n1.isInView()).and(not(n2.isInView())));
    }
  }

  @Checks(EVERY_CALLER_LEAVES)
  void jobs_that_hold_a_lock_of_each_other_s_member_close_it() {
    List<ScriptedMember> both = List.of(closing(JOB), closing(JOB));
    for (List<ScriptedMember> order : List.of(both, both.reversed())) {
      ScriptedMember other = order.getFirst();
      ScriptedMember own = order.getLast();
      own.on("start x-" + own, () -> {
        other.api().lock("y-" + own).acquire();
        own.callback("locked");
        closeAll(own, order);
      });
      own.block("locked");
      own.request("x-" + own);
      await(own.saw("locked"));
    }

    both.forEach(member -> member.unblock("locked"));

    both.forEach(member -> await(member.saw("all are closed").and(not(member.isInView()))));
  }

  /** If the thread holds a lock of n2, it and the job wait for each other, and only the job may return early. */
  @Checks({EVERY_CALLER_LEAVES, CLOSE_WAITS_FOR_OTHER_WORK})
  void close_waits_for_work_that_closes_another_member_and_can_end() {
    ScriptedMember n1 = closing(JOB);
    ScriptedMember n2 = closing(JOB);
    ScriptedMember n3 = closing(JOB);
    boolean holdsLock = oneOf(false, true);
    n1.take("x");
    n2.take("y");
    n3.take("z");
    n1.on("stop x", () -> closeAndReturn(n2));
    n2.on("stop y", () -> closeAndReturn(n3));
    n3.block("stop z");
    n2.block("close() returns");

    Call<?> close = n1.onThread("close()", () -> {
      if (holdsLock) {
        n2.api().lock("held").acquire();
      }
      n1.closeHere();
      n2.closeHere();
      return null;
    });
    await(n3.saw("stop z"));
    keep(not(n2.saw("close() returns")), SOON);
    n3.unblock("stop z");
    await(n2.saw("close() returns"));
    keep(not(close.isDone()), SOON);
    n2.unblock("close() returns");

    await(close.succeeds().and(not(n1.isInView())).and(not(n2.isInView())));
  }

  private static void closeAll(ScriptedMember caller, List<ScriptedMember> members) {
    // The history of each member sees only its own close(), so tell it that this work is in one.
    caller.application().leavesOnClose();
    members.forEach(ScriptedMember::closeHere);
    caller.callback("all are closed");
  }

  private ScriptedMember closing(WorkKind kind) {
    return closing(kind, builder -> {});
  }

  private ScriptedMember closing(WorkKind kind, Consumer<MemberBuilder> options) {
    run().fleet().keepDefault(BuilderOption.LEAVE_ON_CLOSE);
    return member(kind, options);
  }

  private static void closeAndReturn(ScriptedMember member) {
    member.closeHere();
    member.callback("close() returns");
  }
}
