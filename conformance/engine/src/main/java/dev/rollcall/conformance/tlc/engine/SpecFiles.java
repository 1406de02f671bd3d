package dev.rollcall.conformance.tlc.engine;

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
 * Finds modules: in the overlay, then in the spec's directory, in its libraries, among the standard ones and those
 * for TLAPS. Never in the working directory, where TLC would look first.
 */
public final class SpecFiles implements FilenameToStream {
  private static final String STANDARD = "/tla2sany/StandardModules/";
  private static final String PROOFS = "/dev/rollcall/conformance/tlaps/";

  /** Under this name the configuration is found; TLC would add {@code .cfg} to any other. */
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

  /** Where the modules of a library are. Those of a jar are copied: TLC reads files. */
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
    // Classes come from the loader of this run: others would not know its copy of TLC.
    for (Path directory : fileName.endsWith(".class") ? List.<Path>of() : directories) {
      Path file = directory.resolve(fileName);
      if (Files.isRegularFile(file)) {
        found.put(fileName, file);
        return new TLAFile(file.toString(), this);
      }
    }
    return new TLAFile(standardModule(fileName).toString(), true, this);
  }

  /** The modules that were asked for and are not among the standard ones, by file name. */
  public Map<String, Path> found() {
    return Map.copyOf(found);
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
   * The parser takes the level of a product from a placeholder definition that ignores the factors. So {@code 2 * x}
   * counts as a constant, and TLC evaluates {@code <>(2 * x = 4)} without a state.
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
