package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceFormatException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the checked-in witness traces, which show that scenarios are reachable. Every run compares them with
 * TLC's current output.
 */
public final class WitnessFiles {
  private final Path directory;

  public WitnessFiles(Path directory) {
    this.directory = directory;
  }

  public Path file(Manifest.Witness witness) {
    return file(witness.name());
  }

  private Path file(String witness) {
    return directory.resolve(witness + ItfWriter.SUFFIX);
  }

  /**
   * Replays the checked-in witness trace in TLC. If it is missing, unreadable or outdated, TLC searches for a new one.
   */
  public Witnesses.Result find(Witnesses search, Manifest.Witness witness) {
    return read(witness).map(trace -> search.follow(witness, trace)).orElseGet(() -> search.find(witness));
  }

  /** Returns the checked-in trace; empty if it is missing or unreadable. */
  public Optional<Trace> read(Manifest.Witness witness) {
    try {
      return Optional.of(ItfReader.readAll(file(witness)));
    } catch (IOException | TraceFormatException e) {
      return Optional.empty();
    }
  }

  /**
   * Writes a witness trace in the format used for checked-in traces, and returns its file.
   *
   * @throws IOException if a user's file has its name
   */
  public Path write(Manifest.Witness witness, Trace trace) throws IOException {
    if (Files.exists(file(witness)) && !isGenerated(file(witness))) {
      throw new IOException(describeStray(file(witness)));
    }
    Files.createDirectories(directory);
    return Files.writeString(file(witness), text(witness, trace));
  }

  /**
   * Returns a message if the checked-in witness trace is missing or differs from the one that TLC has found.
   *
   * @param command the command that regenerates the witness traces
   */
  public Optional<String> difference(Witnesses.Result found, String command) throws IOException {
    Path file = file(found.witness());
    if (found.trace().isEmpty()) {
      return Optional.empty();
    } else if (!Files.isRegularFile(file)) {
      return Optional.of(describeMissing(file, command));
    } else if (!records(TextFile.lines(file), found.witness(), found.trace().get())) {
      return Optional.of(file + " is not what TLC finds now. If the spec was meant to change, write it again with "
          + command + ", look at the difference and commit it");
    }
    return Optional.empty();
  }

  /** Returns whether these lines are the file of a trace. A file without choices and alternatives stays current. */
  public static boolean records(List<String> lines, Manifest.Witness witness, Trace trace) {
    Trace plain = new Trace(trace.header(), trace.states().stream().map(Nondeterminism.NONE::recordedIn).toList());
    return Stream.of(trace, plain).anyMatch(form -> text(witness, form).lines().toList().equals(lines));
  }

  /** Returns the trace files in the directory that were generated for none of the witnesses. */
  public List<Path> strays(Collection<Manifest.Witness> witnesses) throws IOException {
    List<Path> listed = witnesses.stream().map(this::file).toList();
    return TraceFiles.in(directory).stream().filter(file -> !listed.contains(file) || !isGenerated(file)).toList();
  }

  /** Returns the strays whose witnesses were accepted, and have since been dropped from the manifest. */
  public List<Path> ofDropped(Manifest manifest, Path specDir) throws IOException {
    List<Path> accepted = EvidenceList.read(manifest, specDir).stream().filter(EvidenceList.Item::isWitness)
        .map(witness -> file(witness.name())).toList();
    return strays(manifest.witnesses()).stream().filter(file -> accepted.contains(file) && isGenerated(file)).toList();
  }

  /**
   * Returns whether a file has the header that {@link #text} gives to the witness of its name. The header is not
   * parsed, because a generated trace with merge conflicts must be replaced too.
   */
  private static boolean isGenerated(Path file) {
    String witness = String.valueOf(file.getFileName()).replace(ItfWriter.SUFFIX, "");
    try (BufferedReader text = TextFile.open(file, Long.MAX_VALUE)) {
      String header = text.lines().takeWhile(line -> !line.contains("\"states\"")).collect(Collectors.joining());
      return header.contains("\"model\": \"" + witness + '"') && header.contains("\"story\": ");
    } catch (IOException | UncheckedIOException | TraceFormatException e) {
      return false;
    }
  }

  /** @param command the command that regenerates the witness traces */
  public static String describeMissing(Path file, String command) {
    return file + " is missing; write it with " + command + " and commit it";
  }

  public static String describeStray(Path stray) {
    return isGenerated(stray)
        ? stray + " belongs to no witness of the manifest. List it in " + Manifest.FILE
            + ", from which a merge may have dropped it, or keep the file in another directory. If you removed its "
            + "witness, delete it"
        : stray + " belongs to no witness: it was not generated for one of its name, so it is never replaced. Keep "
            + "the file in another directory, or delete it";
  }

  public static String text(Manifest.Witness witness, Trace trace) {
    Trace committed = new Trace(trace.header().withNote("story", witness.story()), trace.states());
    return ItfWriter.toString(committed, ItfWriter.Layout.READABLE);
  }
}
