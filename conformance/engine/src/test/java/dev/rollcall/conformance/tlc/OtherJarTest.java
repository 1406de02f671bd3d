package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Tlc.BadJarException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** TLC from {@code -Dtla2tools.jar}, each in a process of its own: a process stays with the jar that it began with. */
class OtherJarTest {
  @TempDir
  private Path directory;

  /** Checks a small model and prints what came of it. */
  static final class Check {
    public static void main(String[] args) {
      try {
        CheckResult result = Tlc.check(Specs.lock("InvariantViolated"));
        System.out.print(Specs.violated(result).property() + ", " + result.stats().distinct() + " states");
      } catch (BadJarException e) {
        System.out.print(e.getMessage());
      }
    }
  }

  private static String check(Path jar) throws IOException {
    Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Dtla2tools.jar=" + jar, "-cp", System.getProperty("java.class.path"),
        Check.class.getName())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** The bundled jar with other names. */
  private Path renamed(Remapper names) throws Exception {
    Path bundled = Path.of(
        Class.forName("tlc2.TLCGlobals").getProtectionDomain().getCodeSource().getLocation().toURI());
    Path renamed = directory.resolve("tla2tools.jar");
    try (JarFile from = new JarFile(bundled.toFile());
        OutputStream file = Files.newOutputStream(renamed);
        JarOutputStream to = new JarOutputStream(file)) {
      for (JarEntry entry : Collections.list(from.entries())) {
        String name = entry.getName();
        byte[] content = from.getInputStream(entry).readAllBytes();
        if (name.endsWith(".class")) {
          ClassWriter writer = new ClassWriter(0);
          new ClassReader(content).accept(new ClassRemapper(writer, names), 0);
          content = writer.toByteArray();
          name = names.map(name.replace(".class", "")) + ".class";
        }
        to.putNextEntry(new JarEntry(name));
        to.write(content);
      }
    }
    return renamed;
  }

  @Test
  void classes_that_only_tlc_uses_may_be_anywhere_in_the_jar() throws Exception {
    Path jar = renamed(new Remapper(Opcodes.ASM9) {
      @Override
      public String map(String type) {
        return type.replace("tlc2/util/statistics/", "com/example/").replace("tlc2/output/MPRecorder", "tlc2/Listener");
      }
    });
    assertThat(check(jar)).isEqualTo("NobodyTwice, 6 states");
  }

  @Test
  void a_jar_without_a_method_that_is_needed_is_refused_and_the_method_named() throws Exception {
    Path jar = renamed(new Remapper(Opcodes.ASM9) {
      @Override
      public String mapMethodName(String owner, String name, String descriptor) {
        return name.equals("getImpliedInitNames") ? "impliedInitNames" : name;
      }
    });
    assertThat(check(jar)).startsWith("-Dtla2tools.jar=" + jar + " lacks what is used of TLC: ")
        .contains("tlc2.tool.ITool.getImpliedInitNames()").contains("Known to work are TLC 2.18");
  }

  @Test
  void a_jar_that_a_patch_does_not_match_is_refused_and_the_patch_named() throws Exception {
    Path jar = renamed(new Remapper(Opcodes.ASM9) {
      @Override
      public String map(String type) {
        return type.replace("$TableauLiveChecker", "$TableauChecker");
      }

      @Override
      public String mapMethodName(String owner, String name, String descriptor) {
        return name.equals("isLocallyConsistent") || name.equals("toDNF") ? name + "2" : name;
      }
    });
    assertThat(check(jar)).contains("patch tlc2.tool.liveness.LiveCheck$TableauLiveChecker.recordNode",
        "patch tlc2.tool.liveness.TBPar.isLocallyConsistent", "patch tlc2.tool.liveness.LNConj.toDNF");
  }

  @Test
  void a_jar_that_is_not_there_is_told() throws Exception {
    assertThat(check(directory.resolve("none.jar"))).contains("none.jar cannot be read");
  }
}
