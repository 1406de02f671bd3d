package dev.rollcall.conformance.model;

/** Thrown if the spec cannot be parsed or evaluated. The message gives the file and line. */
public class BadSpecException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadSpecException(String message) {
    super(message);
  }
}
