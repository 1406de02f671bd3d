package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.verify.Systems.UnknownSystemException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SystemsTest {
  @Test
  void the_error_for_an_unknown_system_lists_the_known_systems() {
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(), List.of())));
    assertThatThrownBy(() -> systems.of("gate")).isInstanceOf(UnknownSystemException.class)
        .hasMessage("no implementation is named \"gate\"; set \"system\" in the manifest to one of [door]");
  }
}
