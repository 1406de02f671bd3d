package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.Guarantee.CHANGES_ARE_DELIVERED_ONCE;
import static dev.rollcall.tools.history.Guarantee.CHANGE_MATCHES_THE_STORE;
import static dev.rollcall.tools.history.Guarantee.EXPIRY_ENDS_TERM;
import static dev.rollcall.tools.history.Guarantee.LEASE_EVENTS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.PRIMARY_EVENTS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.SUSPICION_IS_REPORTED;
import static dev.rollcall.tools.history.Guarantee.VIEW_PRECEDES_ITS_EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.tools.history.Notification.Changed;
import dev.rollcall.tools.history.Notification.NodeChanged;
import dev.rollcall.tools.history.Notification.PrimaryElected;
import dev.rollcall.tools.history.Notification.PrimaryLost;
import dev.rollcall.tools.history.Notification.ViewChanged;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Forges the events of n1's listener. In the store, n1 and n2 have joined, and then n1 has left. */
class ListenerCheckerTest extends HistoryFixture {
  private static final MembershipChange OWN_JOIN = new MembershipChange(1, N1.node(), Kind.JOINED, 3);
  private static final MembershipChange OTHER_JOIN = new MembershipChange(2, N2.node(), Kind.JOINED, 2);
  private static final MembershipChange OWN_LEAVE = new MembershipChange(3, N1.node(), Kind.LEFT, 3);
  private static final MembershipView ALONE = MembershipView.NONE.after(List.of(OWN_JOIN));
  private static final MembershipView BOTH = ALONE.after(List.of(OTHER_JOIN));
  private static final MembershipView LAST = BOTH.after(List.of(OWN_LEAVE));
  private static final MembershipView WITH_STRANGER = new MembershipView(2, List.of(N1.node(), NodeId.of("n3")));
  private static final PrimaryInfo FIRST = new PrimaryInfo(N1.node(), 1, 1, Instant.EPOCH);
  private static final PrimaryInfo SECOND = new PrimaryInfo(N2.node(), 2, 2, Instant.EPOCH);
  private static final Notification NEXT_VIEW = new ViewChanged(ALONE, BOTH, false);
  private static final Notification LEFT = new NodeChanged(Kind.LEFT, N1.node(), ALONE);
  private static final Notification FAILED = new NodeChanged(Kind.FAILED, N1.node(), ALONE);

  @BeforeEach
  void n1_has_joined() {
    checker.views.apply(new StoredViews.Update(List.of(OWN_JOIN, OTHER_JOIN, OWN_LEAVE), LAST, 3));
    receives(new ViewChanged(MembershipView.NONE, ALONE, false), new Changed(OWN_JOIN, ALONE),
        new NodeChanged(Kind.JOINED, N1.node(), ALONE));
  }

  private void receives(Notification... events) {
    Stream.of(events).forEach(event -> checker.accept(new Event.Notified(N1, event)));
  }

  private static Arguments forged(Guarantee violated, Notification... events) {
    return Arguments.of(violated, List.of(events));
  }

  static Stream<Arguments> forgeries() {
    return Stream.of(
        forged(VIEW_PRECEDES_ITS_EVENTS, new NodeChanged(Kind.JOINED, N1.node(), ALONE)),
        forged(VIEW_PRECEDES_ITS_EVENTS, new NodeChanged(Kind.FAILED, N2.node(), ALONE)),
        forged(VIEW_PRECEDES_ITS_EVENTS, new Changed(OTHER_JOIN, BOTH)),
        forged(CHANGES_ARE_DELIVERED_ONCE, new Changed(OWN_JOIN, ALONE)),
        forged(CHANGES_ARE_DELIVERED_ONCE, NEXT_VIEW, new Changed(OTHER_JOIN, BOTH),
            new NodeChanged(Kind.LEFT, N2.node(), BOTH)),
        forged(CHANGES_ARE_DELIVERED_ONCE, NEXT_VIEW, new ViewChanged(BOTH, LAST, false)),
        forged(CHANGES_ARE_DELIVERED_ONCE, NEXT_VIEW, new Notification.Superseded()),
        forged(CHANGES_ARE_DELIVERED_ONCE, new ViewChanged(BOTH, LAST, false)),
        forged(CHANGES_ARE_DELIVERED_ONCE, new ViewChanged(ALONE, LAST, true)),
        forged(CHANGES_ARE_DELIVERED_ONCE, LEFT, new ViewChanged(MembershipView.NONE, ALONE, false)),
        forged(CHANGES_ARE_DELIVERED_ONCE, FAILED, FAILED),
        forged(CHANGE_MATCHES_THE_STORE, new ViewChanged(ALONE, WITH_STRANGER, false)),
        forged(CHANGE_MATCHES_THE_STORE, NEXT_VIEW,
            new Changed(new MembershipChange(2, N2.node(), Kind.JOINED, 9), BOTH)),
        forged(SUSPICION_IS_REPORTED, new Notification.Suspected(N1.node())),
        forged(PRIMARY_EVENTS_ALTERNATE, new PrimaryLost(FIRST)),
        forged(PRIMARY_EVENTS_ALTERNATE, new PrimaryElected(FIRST), new PrimaryElected(SECOND)),
        forged(PRIMARY_EVENTS_ALTERNATE, new PrimaryElected(SECOND), new PrimaryLost(SECOND),
            new PrimaryElected(FIRST)));
  }

  @ParameterizedTest
  @MethodSource("forgeries")
  void the_last_event_of_a_forged_sequence_is_a_violation(Guarantee violated, List<Notification> events) {
    for (Notification event : events) {
      violatesAtOnce();
      receives(event);
    }
    violatesAtOnce(violated);
  }

  private void damageStore() {
    checker.views.markUnreadable(new DamagedValueException(new Keys("c").node(N2.node()), "n2", "it ends early"));
  }

  static Stream<List<Notification>> eventsThatNeedTheStore() {
    return Stream.of(List.of(new ViewChanged(ALONE, WITH_STRANGER, false)),
        List.of(NEXT_VIEW, new Changed(new MembershipChange(2, N2.node(), Kind.JOINED, 9), BOTH)),
        List.of(FAILED, FAILED));
  }

  @ParameterizedTest
  @MethodSource("eventsThatNeedTheStore")
  void an_event_that_cannot_be_compared_with_a_damaged_store_reports_the_damage(List<Notification> events) {
    damageStore();
    events.forEach(this::receives);
    violatesAtOnce(Guarantee.DOCTOR);
    assertThat(checker.violations().get(Guarantee.DOCTOR)).contains("n2 cannot be decoded: it ends early");
  }

  @Test
  void a_listener_is_compared_with_the_store_at_rest_only_after_a_repair() {
    damageStore();
    violatesAtRest(Guarantee.DOCTOR);
    checker.views.apply(new StoredViews.Update(List.of(), LAST, 3));
    violatesAtRest(CHANGES_ARE_DELIVERED_ONCE);
  }

  @Test
  void a_node_may_be_marked_as_failed_while_it_joins_again() {
    checker.views.apply(new StoredViews.Update(List.of(), LAST, 4));
    receives(LEFT, FAILED);
    violatesAtOnce();
  }

  @Test
  void lease_events_must_alternate_across_a_departure() {
    happens(Event.Fact.LEASE_LOST);
    receives(LEFT);
    happens(Event.Fact.LEASE_LOST);
    violatesAtOnce(LEASE_EVENTS_ALTERNATE);
  }

  @Test
  void only_primary_lost_may_follow_the_lease_lost_of_a_primary() {
    expireAsPrimary();
    receives(NEXT_VIEW);
    violatesAtOnce(EXPIRY_ENDS_TERM);
  }

  @Test
  void a_primary_may_not_regain_its_lease_in_the_same_term() {
    expireAsPrimary();
    happens(Event.Fact.LEASE_REGAINED);
    violatesAtOnce(EXPIRY_ENDS_TERM);
  }

  @Test
  void an_expired_term_may_not_be_announced_again() {
    PrimaryInfo own = expireAsPrimary();
    receives(new PrimaryLost(own));
    happens(Event.Fact.LEASE_REGAINED);
    violatesAtOnce();

    receives(new PrimaryElected(own));
    violatesAtOnce(EXPIRY_ENDS_TERM);
  }

  private PrimaryInfo expireAsPrimary() {
    PrimaryInfo own = new PrimaryInfo(N1.node(), OWN_JOIN.incarnation(), OWN_JOIN.incarnation(), Instant.EPOCH);
    receives(new PrimaryElected(own));
    happens(Event.Fact.LEASE_LOST);
    return own;
  }

  @Test
  void a_listener_must_catch_up_with_the_store() {
    violatesAtRest(CHANGES_ARE_DELIVERED_ONCE);
  }
}
