package dev.rollcall.tools.simulate.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Election;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.doctor.Doctor;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.journal.JournalReader;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.tools.journal.JournalValidator;
import dev.rollcall.tools.journal.JournalValidator.Result;
import dev.rollcall.tools.operate.JournalSnapshot;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Validates the journal of elections against the specification while nodes crash, restart, leave and resign. */
@Tag("slow")
class ElectionJournalTest {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final List<String> ELECTIONS = List.of("cleanup", "mails", "reports");

  private final Fleet fleet = new Fleet(Fleet.newStore(), CONFIG,
      MemberSettings.of(CONFIG).withForgetAfter(Duration.ofMinutes(2)), Fleet.Listener.SILENT, 1);

  private void start(FleetMember member) {
    member.start();
    campaign(member);
  }

  private void campaign(FleetMember member) {
    ELECTIONS.forEach(election -> campaign(member, election));
  }

  private void campaign(FleetMember member, String election) {
    member.request(() -> member.api().election(election).campaign());
  }

  private void resigns(FleetMember member, String name) {
    member.request(() -> {
      Election election = member.api().election(name);
      election.resign();
      election.campaign();
    });
  }

  /**
   * Makes the member campaign in an election that is never used again. The member then either resigns or stays leader
   * until it fails.
   */
  private void campaignOnce(FleetMember member, String job, boolean resigns) {
    campaign(member, job);
    fleet.time().pass(Duration.ofSeconds(1));
    if (resigns) {
      member.request(() -> member.api().election(job).resign());
    }
  }

  /** Applies one random temporary fault, leave or resignation to a random member. */
  private void injectRandomFault(SplittableRandom random) {
    FleetMember member = fleet.members().get(random.nextInt(fleet.members().size()));
    Duration lasts = Duration.ofMillis(random.nextLong(1_000, 40_000));
    switch (random.nextInt(6)) {
      case 0 -> {
        member.crash();
        fleet.time().pass(lasts);
        start(member);
      }
      case 1 -> {
        member.cut();
        fleet.time().pass(lasts);
        member.heal();
      }
      case 2 -> {
        member.pause();
        fleet.time().pass(lasts);
        member.resume();
      }
      case 3 -> {
        member.requestLeave();
        fleet.time().pass(lasts);
        member.requestJoin();
      }
      default -> resigns(member, ELECTIONS.get(random.nextInt(ELECTIONS.size())));
    }
    fleet.time().pass(Duration.ofMillis(random.nextLong(5_000)));
  }

  private void atMostOneLeads() {
    for (String election : ELECTIONS) {
      assertThat(fleet.members().stream().filter(FleetMember::isRunning)
          .filter(member -> member.api().election(election).isLeader()).count()).isLessThanOrEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void the_journal_of_elections_under_faults_is_a_behaviour_of_the_specification(long seed) {
    fleet.keepJournal();
    for (int i = 0; i < 4; i++) {
      start(fleet.add());
    }
    fleet.afterEachRun(this::atMostOneLeads);
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 60; i++) {
      campaignOnce(fleet.members().get(i % 4), "job-" + i, random.nextBoolean());
      injectRandomFault(random);
    }
    List<JournalEvent> events = new ArrayList<>();
    new JournalReader(fleet.store(), fleet.keys())
        .read(Versionstamp.NONE, Long.MAX_VALUE, entry -> events.add(entry.event()));
    assertThat(events.stream().map(JournalEvent::action).collect(Collectors.toSet()))
        .containsAll(ActorActions.OF_ELECTIONS.all().stream().map(ActorAction::name).toList());
    assertThat(new Doctor(fleet.store(), Fleet.CLUSTER).examine().orElseThrow().defects()).isEmpty();
    Result found =
        JournalValidator.validate(Path.of("../../tla"), Set.of(), 1, JournalSnapshot.EMPTY, events.iterator());
    assertThat(found.rejection()).isEmpty();
    assertThat(found.accepted()).isEqualTo(events.size());
  }
}
