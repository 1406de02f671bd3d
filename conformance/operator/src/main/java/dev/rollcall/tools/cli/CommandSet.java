package dev.rollcall.tools.cli;

import java.util.List;
import java.util.Optional;

/**
 * The subcommands that one module adds to {@code rollcall}. Each module names its implementation in
 * {@code META-INF/services}, so the root command depends on none of them.
 */
public interface CommandSet {
  List<Class<?>> commands();

  /** Returns the message for one of this module's exceptions that means bad input; empty for any other exception. */
  Optional<String> inputError(Throwable failure);
}
