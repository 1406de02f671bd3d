package dev.rollcall.conformance.model;

import java.nio.file.Path;
import java.util.List;

/** Thrown if the manifest or a file that it names is invalid. The message gives the file, problem and remedy. */
public final class BadManifestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadManifestException(Path file, String problem) {
    super(file + ": " + problem);
  }

  /** @param problems the error messages, each starting with a file name */
  BadManifestException(List<String> problems) {
    super(String.join("\n", problems));
  }
}
