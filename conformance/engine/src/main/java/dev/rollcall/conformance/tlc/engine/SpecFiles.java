package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.SyntaxErrors;
import dev.rollcall.conformance.tlc.engine.LoadedSpec.MissingFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import util.FilenameToStream;

/**
 * Resolves module names by searching the overlay, the spec's directory, its libraries, and then the standard and TLAPS
 * modules. Unlike TLC's resolver, it never searches the working directory.
 */
public final class SpecFiles implements FilenameToStream {
  private static final String STANDARD = "/tla2sany/StandardModules/";
  private static final String PROOFS = "/dev/rollcall/conformance/tlaps/";

  /** The alias under which TLC loads the configuration, because TLC would append {@code .cfg} to a real path. */
  public static final String CONFIGURATION = "rollcall-model";

  private final List<Path> directories;
  private final Path configuration;
  private final Path standard;
  private final Map<String, Path> found = new ConcurrentHashMap<>();

  SpecFiles(List<Path> directories, Path configuration, Path scratch) {
    this.directories = directories;
    this.configuration = configuration;
    this.standard = scratch.resolve("standard");
  }

  /** Returns the directory with a library's modules. A jar is extracted, because TLC reads only plain files. */
  static Path library(Path library, Path scratch) {
    if (Files.isDirectory(library)) {
      return library.toAbsolutePath();
    }
    if (!Files.exists(library)) {
      throw new MissingFile("library", library);
    }
    try (FileSystem jar = FileSystems.newFileSystem(library);
        DirectoryStream<Path> modules = Files.newDirectoryStream(jar.getPath("/"), "*.tla")) {
      Path copies = Files.createTempDirectory(scratch, "library");
      for (Path module : modules) {
        Files.copy(module, copies.resolve(String.valueOf(module.getFileName())));
      }
      return copies;
    } catch (IOException | ProviderNotFoundException e) {
      throw new IllegalArgumentException("library " + library + " is neither a directory nor a jar: " + e.getMessage(),
          e);
    }
  }

  @Override
  public File resolve(String name, boolean isModule) {
    String fileName = isModule && !name.endsWith(".tla") ? name + ".tla" : name;
    if (fileName.equals(CONFIGURATION + ".cfg")) {
      return new TLAFile(configuration.toString(), this);
    }
    // Do not resolve class files here: Java operator overrides must come from this run's class loader, so that they
    // link against its copy of TLC.
    for (Path directory : fileName.endsWith(".class") ? List.<Path>of() : directories) {
      Path file = directory.resolve(fileName);
      if (Files.isRegularFile(file)) {
        found.put(fileName, file);
        return new TLAFile(file.toString(), this);
      }
    }
    return new TLAFile(standardModule(fileName).toString(), true, this);
  }

  /** Returns the non-standard modules resolved so far, by file name. */
  public Map<String, Path> found() {
    return Map.copyOf(found);
  }

  /** Throws if a module that the parser has read has a string with invalid bytes. */
  void refuseInvalidStrings() {
    found.values().stream().sorted().flatMap(module -> SyntaxErrors.invalidString(module).stream()).findFirst()
        .ifPresent(error -> {
          throw new SpecErrorException(error);
        });
  }

  private synchronized Path standardModule(String fileName) {
    Path copy = standard.resolve(fileName);
    if (Files.exists(copy)) {
      return copy;
    }
    try (InputStream in = FilenameToStream.class.getResourceAsStream(
        (SpecFiles.class.getResource(PROOFS + fileName) == null ? STANDARD : PROOFS) + fileName)) {
      if (in != null) {
        Files.createDirectories(standard);
        String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        Files.writeString(copy, fileName.equals("Naturals.tla") ? withLevelOfProducts(text) : text,
            StandardCharsets.ISO_8859_1);
      }
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy standard module " + fileName, e);
    }
  }

  /**
   * Patches the placeholder definition of {@code a*b} to mention its operands. Otherwise the parser treats
   * {@code 2 * x} as a constant, and TLC evaluates {@code <>(2 * x = 4)} without a state.
   */
  private static String withLevelOfProducts(String naturals) {
    String patched = naturals.replaceFirst("(?m)^(a\\*b +== )TRUE", "$1{a, b}");
    if (patched.equals(naturals)) {
      throw new IllegalArgumentException("the patch of a*b does not match the module Naturals of this TLC, "
          + TlcVersion.name() + ". Use the bundled TLC, or release 1.7.4 or 1.8.0.");
    }
    return patched;
  }

  @Override
  public String getFullPath() {
    return directories.toString();
  }

  @Override
  public boolean isStandardModule(String moduleName) {
    return resolve(moduleName, true).toPath().startsWith(standard);
  }
}
