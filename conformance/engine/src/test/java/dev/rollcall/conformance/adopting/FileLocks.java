package dev.rollcall.conformance.adopting;

import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecInit;
import dev.rollcall.conformance.adopt.SpecVariable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Maps the actions and the variable of the specification to a file channel. */
class FileLocks implements AutoCloseable {
  private final List<FileLock> locks = new ArrayList<>();
  private FileChannel file;

  @SpecInit
  void open() throws IOException {
    file = FileChannel.open(
        Files.createTempFile("locks", ""), StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
  }

  @SpecAction(refusedBy = OverlappingFileLockException.class)
  void lock(@In("Offsets") long at) throws IOException {
    locks.add(file.lock(at, 2, false));
  }

  @SpecAction(environment = true)
  void unlock(long at) throws IOException {
    for (FileLock lock : locks) {
      if (lock.position() == at) {
        lock.release();
      }
    }
  }

  @SpecVariable
  Set<Long> locked() {
    return locks.stream().filter(FileLock::isValid).map(FileLock::position).collect(Collectors.toSet());
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
