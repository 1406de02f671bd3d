package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.RequestedAction;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request for any {@link RequestedAction}, so that a new one needs no code in the simulator. Immutable. */
public record ActionRequest(String action, Optional<NodeId> target) {
  private static final Pattern TEXT = Pattern.compile("(\\w+)(?: (n[1-9]\\d{0,2}))?");

  /**
   * Parses the text of {@link #toString}.
   *
   * @throws IllegalArgumentException if the protocol has no such request, or the target is missing or not expected
   */
  public static ActionRequest parse(String text, Protocol protocol) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(text);
    }
    ActionRequest request = new ActionRequest(parts.group(1), Optional.ofNullable(parts.group(2)).map(NodeId::of));
    if (request.actionIn(protocol).isEmpty()) {
      throw new IllegalArgumentException(text);
    }
    return request;
  }

  /** Returns the actions of the protocol that members take on request. */
  public static List<RequestedAction> actionsOf(Protocol protocol) {
    return protocol.actions().stream().filter(RequestedAction.class::isInstance).map(RequestedAction.class::cast)
        .toList();
  }

  /** Returns the action that serves this request, if the protocol has one. */
  public Optional<RequestedAction> actionIn(Protocol protocol) {
    return protocol.action(action) instanceof RequestedAction requested && requested.hasTarget() == target.isPresent()
        ? Optional.of(requested) : Optional.empty();
  }

  @Override
  public String toString() {
    return action + target.map(node -> " " + node).orElse("");
  }
}
