package dev.rollcall.tools.demo;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.demo.Theme.Style;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetInvariants;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.ScheduleSteps;
import dev.rollcall.tools.simulate.schedule.ScheduledAction;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs five members through faults, and prints a timeline and the invariants' results. Single-use, one thread. */
public final class Demo {
  private static final int MEMBERS = 5;
  private static final int VOTES = 2;
  private static final Map<ScheduledAction, Double> FAULT_RATES = Map.of(
      ScheduledAction.NODE_CRASH, 2.0, ScheduledAction.NODE_PAUSE, 2.0, ScheduledAction.CUT_STORE, 2.0,
      ScheduledAction.CREATE_PARTITION, 2.0, ScheduledAction.NODE_LEAVE, 1.0, ScheduledAction.ACTIVATE_ACTOR, 4.0);

  private final Fleet fleet;
  private final FleetInvariants invariants;
  private final TimelineView view;
  private final Theme theme;
  private final PrintStream out;
  private final long seed;

  /** Creates a demo for a terminal of {@code width} columns. The same seed gives the same output. */
  public Demo(MemberActions actions, long seed, Theme theme, TimelineView.Speed speed, PrintStream out, int width) {
    MemoryStore store = Fleet.newStore();
    MembershipConfig config = MembershipConfig.DEFAULT.withVotes(VOTES);
    this.fleet = new Fleet(store, config, MemberSettings.of(config), Fleet.Listener.SILENT, seed);
    fleet.useActions(actions);
    for (int i = 0; i < MEMBERS; i++) {
      fleet.add();
    }
    this.invariants = new FleetInvariants(fleet);
    this.view = new TimelineView(fleet, store, theme, out, speed, width);
    this.theme = theme;
    this.out = out;
    this.seed = seed;
  }

  /** Plays the scripted scenario. Returns whether all invariants held and all expected events occurred. */
  public boolean playScript() {
    view.open();
    List<String> missed = new Scenario(fleet, view).play();
    boolean held = verdict();
    missed.forEach(what -> out.println(theme.paint(Style.BAD, "FAIL expected, but not observed: " + what)));
    return held && missed.isEmpty();
  }

  /** Plays a randomized fault schedule. Returns whether all invariants held. */
  public boolean playRandom(Duration time) {
    view.open();
    view.say(
        "Random faults for " + count(time.toMinutes(), "minute") + ": members are killed, paused, and cut off from the "
            + "store and from each other. They also leave, join, and start and stop actors.");
    ScheduleSteps steps = new ScheduleSteps(fleet);
    fleet.members().forEach(member -> member.start());
    fleet.time().allowSleep();
    new ScheduleGenerator(MEMBERS, time, FAULT_RATES).generate(seed).entries()
        .forEach(entry -> fleet.time().at(entry.at().toNanos(), () -> steps.apply(entry)));
    fleet.time().pass(time);
    view.say("The faults have ended. All links are restored, and stopped members are restarted.");
    steps.healAll();
    fleet.members().stream().filter(member -> !member.isRunning()).forEach(FleetMember::start);
    view.pass(Duration.ofMinutes(1));
    return verdict();
  }

  private boolean verdict() {
    out.println();
    out.println(theme.paint(Style.HEADER, String.format(Locale.ROOT,
        "Checked in %s, each time a member ran", count(invariants.checked(), "state"))));
    TextTable table = new TextTable().texts("").numbers("").texts("");
    for (Guarantee property : FleetInvariants.CHECKED) {
      long broken = invariants.broken(property);
      table.row(property, String.format(Locale.ROOT, broken == 0 ? "%2$s" : "%,d of %s", broken,
          count(invariants.evaluations(property), "time")), describe(property));
    }
    Iterator<String> lines = table.lines().iterator();
    for (Guarantee property : FleetInvariants.CHECKED) {
      boolean broken = invariants.broken().contains(property);
      out.println(theme.paint(broken ? Style.BAD : Style.GOOD, broken ? "FAIL " : "ok   ") + lines.next());
    }
    invariants.violations().forEach(violation -> view.wrapped(VirtualTime.clock(violation.at()) + " " + violation)
        .forEach(line -> out.println(theme.paint(Style.BAD, "     " + line))));
    return invariants.violations().isEmpty();
  }

  private static String describe(Guarantee property) {
    return switch (property) {
      case NO_SPLIT_BRAIN -> "at most one node acts as primary with a valid lease";
      case MEMBERSHIP_CONSISTENCY -> "equal view numbers mean equal members";
      case FAILED_MEANS_LEASE_OVER -> "no node with a valid lease is marked as failed";
      case LIVE_LEASE_NOT_SUSPECTED -> "no node with a valid lease is suspected";
      case PRIMARY_CLAIM_IS_CURRENT -> "a live claim is the store's primary and term";
      case ONE_PRIMARY_PER_TERM -> "a term has one primary";
      case PRIMARY_IS_ACTIVE -> "the primary is an Active node";
      case TERMS_NEVER_FALL -> "terms only rise";
      case VIEW_NUMBERS_NEVER_FALL -> "view numbers only rise";
      case SINGLE_ACTIVATION -> "an actor runs at one member at most";
      case RUNS_WHERE_PLACED -> "an actor runs where the store places it";
      case EPOCHS_NEVER_FALL -> "an actor's epochs only rise";
      default -> throw new IllegalArgumentException("the demo does not check " + property);
    };
  }
}
