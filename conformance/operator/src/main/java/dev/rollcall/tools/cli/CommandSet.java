package dev.rollcall.tools.cli;

import java.util.List;
import java.util.Optional;

/**
 * The subcommands that one module adds to {@code rollcall}. Each module names its implementation in
 * {@code META-INF/services}, so the root command depends on none of them.
 */
public interface CommandSet {
  List<Class<?>> commands();

  /** Returns an error message if this module treats the exception as bad input, and otherwise empty. */
  Optional<String> inputError(Throwable failure);
}
