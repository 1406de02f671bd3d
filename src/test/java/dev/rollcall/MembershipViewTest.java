package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class MembershipViewTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  @Test
  void views_with_the_same_number_and_members_are_equal() {
    assertThat(new MembershipView(3, List.of(N2, N1, N2))).isEqualTo(MembershipView.NONE.with(N1).with(N2).with(N2));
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
    assertThat(next.restartedSince(view.without(N2))).as("it does not know the processes").isEmpty();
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

  @Property
  void adding_or_removing_a_node_creates_a_newer_view_that_differs_only_in_that_node(
      @ForAll Set<@IntRange(max = 9) Integer> before, @ForAll @IntRange(max = 9) int changed) {
    MembershipView view = new MembershipView(7, before.stream().map(MembershipViewTest::node).toList());
    NodeId node = node(changed);
    MembershipView with = view.with(node);
    MembershipView without = view.without(node);

    assertThat(with.isNewerThan(view)).isTrue();
    assertThat(view.isNewerThan(with)).isFalse();
    assertThat(with.number()).isEqualTo(8).isEqualTo(without.number());
    assertThat(with.contains(node)).isTrue();
    assertThat(without.contains(node)).isFalse();
    assertThat(with.without(node).members()).isEqualTo(without.members());
    assertThat(with.size() - without.size()).isEqualTo(1);
    assertThat(with.members()).containsAll(view.members());
  }

  private static NodeId node(int number) {
    return NodeId.of("n" + number);
  }
}
