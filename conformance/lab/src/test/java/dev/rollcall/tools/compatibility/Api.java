package dev.rollcall.tools.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import japicmp.cmp.JApiCmpArchive;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The types of a build on which programs may rely.
 *
 * @param classes the jar or directory with all classes of the build
 * @param includes tests the binary name of a class
 */
record Api(Path classes, Predicate<String> includes) {
  static final String ROOT = "dev.rollcall.";
  private static final Pattern EXPORT = Pattern.compile("(?m)^ *exports ([\\w.]+);");

  /** Returns the packages that a {@code module-info.java} exports to all modules. */
  static Api exported(Path classes, Path moduleInfo) throws IOException {
    List<String> packages = EXPORT.matcher(Files.readString(moduleInfo)).results().map(each -> each.group(1)).toList();
    return new Api(classes, type -> packages.contains(type.substring(0, type.lastIndexOf('.'))));
  }

  /** Returns the types that a file lists, one on each line. */
  static Api listed(Path classes, Path list) throws IOException {
    return new Api(classes, Files.readAllLines(list)::contains);
  }

  /** Returns a jar with only these types, so that japicmp reports a type that has become internal as removed. */
  JApiCmpArchive archive() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JarOutputStream jar = new JarOutputStream(bytes);
        StandardJavaFileManager files =
            ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, UTF_8)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of(classes));
      for (JavaFileObject file : files.list(StandardLocation.CLASS_PATH, "dev.rollcall", Set.of(Kind.CLASS), true)) {
        String type = files.inferBinaryName(StandardLocation.CLASS_PATH, file);
        if (includes.test(type)) {
          jar.putNextEntry(new JarEntry(type.replace('.', '/') + ".class"));
          try (InputStream content = file.openInputStream()) {
            content.transferTo(jar);
          }
        }
      }
    }
    return new JApiCmpArchive(bytes.toByteArray(), "0", classes.toString());
  }
}
