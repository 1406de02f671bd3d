package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.tlc.Tlc.BadJarException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Loads a private copy of TLC and of the code that links against it. TLC has hundreds of static fields, including a
 * string intern table that determines the order of sets, and thus which counterexample is found. A copy per run makes
 * results independent of earlier runs, and allows concurrent runs. {@link TlcCopy} decides when a copy can be reused.
 */
final class IsolatedLoader extends ClassLoader implements Closeable {
  private static final String ENGINE_PACKAGE = IsolatedLoader.class.getPackageName() + ".engine.";
  private static final String ENGINE = ENGINE_PACKAGE + "TlcEngine";
  private static final String LEXER = ENGINE_PACKAGE + "ModuleLexer";
  private static final String DISTRIBUTED_PACKAGE = IsolatedLoader.class.getPackageName() + ".distributed.";
  private static final String DISTRIBUTED_ENGINE = DISTRIBUTED_PACKAGE + "RmiEngine";
  /** The classes through which all code that links against TLC is reached. */
  static final List<String> ENTRY_POINTS = List.of(ENGINE, DISTRIBUTED_ENGINE, LEXER);

  private static final Map<String, Optional<byte[]>> CLASS_FILES = new ConcurrentHashMap<>();
  private static final ClassLoader TLC_SOURCE = tlcSource();
  // TLC looks up the location of its jar through its protection domain.
  private static final ProtectionDomain TLC_DOMAIN = tlcDomain();

  static {
    registerAsParallelCapable();
  }

  private final URLClassLoader libraries;
  private final Queue<Class<?>> defined = new ConcurrentLinkedQueue<>();

  /** @param libraries the spec's library directories and jars, which may contain Java operator overrides */
  IsolatedLoader(List<Path> libraries) {
    super(IsolatedLoader.class.getClassLoader());
    this.libraries = new URLClassLoader(
        libraries.stream().map(IsolatedLoader::url).toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  /** Throws if the TLC jar lacks code that {@code engine} uses or {@link ClassPatcher} patches. */
  static void requireUsableJar() {
    if (!Jar.MISSING.isEmpty()) {
      throw new BadJarException(TlcJar.selected().orElseGet(IsolatedLoader::jar), Jar.MISSING);
    }
  }

  Engine newEngine() {
    return (Engine) create(ENGINE);
  }

  DistributedEngine newDistributedEngine() {
    return (DistributedEngine) create(DISTRIBUTED_ENGINE);
  }

  ModuleOutline.Lexer newLexer() {
    return (ModuleOutline.Lexer) create(LEXER);
  }

  private Object create(String name) {
    try {
      return loadClass(name).getDeclaredConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load TLC; is the TLA+ tools jar on the class path?", e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!isIsolated(name)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  /** Defines a class from TLC's jar, the engine or a spec library. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] bytes = classFile(name).or(() -> read(name, libraries)).orElseThrow(() -> new ClassNotFoundException(name));
    Class<?> type = defineClass(name, bytes, 0, bytes.length, TLC_DOMAIN);
    defined.add(type);
    return type;
  }

  /** Returns the classes that were defined since the last call. */
  List<Class<?>> takeDefined() {
    return Stream.<Class<?>>generate(defined::poll).takeWhile(Objects::nonNull).toList();
  }

  static boolean isBundled() {
    return TLC_SOURCE == IsolatedLoader.class.getClassLoader();
  }

  @Override
  public URL getResource(String name) {
    URL found = isTlc(name.replace('/', '.')) ? TLC_SOURCE.getResource(name) : super.getResource(name);
    return found == null ? libraries.getResource(name) : found;
  }

  /** Searches TLC's jar, because TLC reads its version from the manifest. */
  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return TLC_SOURCE.getResources(name);
  }

  /** Returns whether each run has its own copy of the class. */
  static boolean isIsolated(String name) {
    return usesTlc(name) || isTlc(name);
  }

  private static boolean usesTlc(String name) {
    return name.startsWith(ENGINE_PACKAGE) || name.startsWith(DISTRIBUTED_PACKAGE);
  }

  static boolean isTlc(String name) {
    return name.startsWith("tlc2.") || name.startsWith("tla2sany.") || name.startsWith("util.")
        || name.startsWith("pcal.") || name.startsWith("tla2tex.") || name.startsWith("model.");
  }

  /** Returns the bytecode of a class, patched if it belongs to TLC, or empty if the class does not exist. */
  private static Optional<byte[]> classFile(String name) {
    return CLASS_FILES.computeIfAbsent(name, _ -> classFile(name, TLC_SOURCE));
  }

  static Optional<byte[]> classFile(String name, ClassLoader tlc) {
    return read(name, usesTlc(name) ? IsolatedLoader.class.getClassLoader() : tlc);
  }

  private static Optional<byte[]> read(String name, ClassLoader source) {
    return original(name, source).map(bytes -> isTlc(name) ? patch(name, bytes, source) : bytes);
  }

  private static byte[] patch(String name, byte[] classFile, ClassLoader source) {
    // The class may be a library's, and its patched code refers to TLC and to the engine's hooks.
    ClassHierarchyResolver hierarchy = ClassHierarchyResolver.ofResourceParsing(source)
        .orElse(ClassHierarchyResolver.ofResourceParsing(TLC_SOURCE))
        .orElse(ClassHierarchyResolver.ofResourceParsing(IsolatedLoader.class.getClassLoader())).cached();
    ClassFile format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
    try {
      return ClassPatcher.patch(StringPatcher.patch(classFile, format), format);
    } catch (IllegalArgumentException e) {
      // TLC would take an exception to mean that a module has no Java class, and ignore its overrides.
      throw new LinkageError("cannot load " + name + ": " + e.getMessage(), e);
    }
  }

  private static Optional<byte[]> original(String name, ClassLoader source) {
    try (InputStream in = source.getResourceAsStream(name.replace('.', '/') + ".class")) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read class " + name, e);
    }
  }

  private static ProtectionDomain tlcDomain() {
    try {
      return TLC_SOURCE.loadClass("tlc2.TLCGlobals").getProtectionDomain();
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  static Path jar() {
    if (!isBundled()) {
      requireUsableJar();
    }
    return Path.of(URI.create(TLC_DOMAIN.getCodeSource().getLocation().toString()));
  }

  private static ClassLoader tlcSource() {
    Optional<Path> jar = TlcJar.selected();
    if (jar.isEmpty()) {
      return IsolatedLoader.class.getClassLoader();
    }
    return new URLClassLoader(new URL[] {url(jar.get())}, ClassLoader.getPlatformClassLoader());
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException("not a local path: " + path, e);
    }
  }

  @Override
  public void close() throws IOException {
    libraries.close();
  }

  /**
   * Checks once, lazily, that the TLC jar links and contains all patch sites. The bundled jar skips the linkage check,
   * because the compiler has already done it.
   */
  private static final class Jar {
    static final List<String> MISSING = Stream.of(
        isBundled() ? List.<String>of() : LinkCheck.of(ENTRY_POINTS, IsolatedLoader::classFile).missing(),
        ClassPatcher.unmatched(name -> original(name, TLC_SOURCE))).flatMap(List::stream).toList();
  }
}
