package dev.rollcall.tools.cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The subcommands that one module adds to {@code rollcall}. Each module names its implementation in
 * {@code META-INF/services}, so the root command depends on none of them.
 */
public interface CommandSet {
  List<Class<?>> commands();

  /** Adds the options that all commands of this module share to one of them. */
  default void addSharedOptions(CommandLine command) {}

  /** Applies the shared options, before one of this module's commands runs. */
  default void applySharedOptions(ParseResult command) {}

  /** Returns an error message if this module treats the exception as bad input, and otherwise empty. */
  Optional<String> inputError(Throwable failure);
}
