package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MembershipViewTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  @Test
  void views_with_the_same_number_and_members_are_equal() {
    assertThat(new MembershipView(3, List.of(N2, N1, N2))).isEqualTo(new MembershipView(3, List.of(N1, N2)));
  }

  @Test
  void a_view_holds_an_immutable_copy_of_its_members() {
    TreeSet<NodeId> members = new TreeSet<>(Set.of(N1));
    MembershipView view = new MembershipView(1, members);
    members.add(N2);
    assertThat(view.members()).containsExactly(N1);
    assertThatThrownBy(() -> view.members().add(N2)).isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void a_member_with_a_new_incarnation_is_reported_as_restarted() {
    MembershipView view = new MembershipView(3, List.of(N1, N2), node -> 5);
    MembershipView next = new MembershipView(5, List.of(N1, N2), node -> node.equals(N2) ? 6 : 5);
    assertThat(next.restartedSince(view)).containsExactly(N2);
    assertThat(next.restartedSince(next)).isEmpty();
    assertThat(next.restartedSince(new MembershipView(4, List.of(N1, N2)))).as("it does not know the processes")
        .isEmpty();
    assertThat(next.restartedSince(new MembershipView(4, List.of(N1), node -> 5))).as("n2 is new").isEmpty();
    assertThat(next).isEqualTo(new MembershipView(5, List.of(N1, N2)))
        .hasToString("MembershipView[number=5, members=[n1, n2]]");
  }

  @Test
  void a_view_number_must_not_be_negative_and_view_zero_must_be_empty() {
    assertThatThrownBy(() -> new MembershipView(-1, List.of())).hasMessageContaining("-1");
    assertThatThrownBy(() -> new MembershipView(0, List.of(N1))).hasMessageContaining("n1");
    assertThat(new MembershipView(0, List.of())).isEqualTo(MembershipView.NONE);
  }

  @Test
  void a_view_is_newer_than_those_with_a_lower_number() {
    MembershipView view = new MembershipView(7, List.of(N1, N2));
    MembershipView next = new MembershipView(8, List.of(N1));
    assertThat(next.isNewerThan(view)).isTrue();
    assertThat(view.isNewerThan(next)).isFalse();
    assertThat(view.isNewerThan(view)).isFalse();
  }

  @Test
  void a_view_contains_only_its_members() {
    MembershipView view = new MembershipView(8, List.of(N1));
    assertThat(view.contains(N1)).isTrue();
    assertThat(view.contains(N2)).isFalse();
    assertThat(view.size()).isOne();
  }
}
