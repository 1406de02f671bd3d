package dev.rollcall.tools.operate;

import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.fdb.ClientMissingException;
import dev.rollcall.tools.cli.CommandSet;
import java.util.List;
import java.util.Optional;

/** The commands that run, inspect and repair a live cluster. */
public final class OperatorCommands implements CommandSet {
  @Override
  public List<Class<?>> commands() {
    return List.of(NodeCommand.class, StatusCommand.class, EvictCommand.class, ForgetCommand.class,
        DoctorCommand.class, JournalCommand.class);
  }

  @Override
  public Optional<String> inputError(Throwable failure) {
    boolean isBadInput = failure instanceof ClientMissingException || failure instanceof StoreUnavailableException;
    return isBadInput ? Optional.of(String.valueOf(failure.getMessage())) : Optional.empty();
  }
}
