package dev.rollcall.conformance.tlc;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Checks that a TLC jar has every class, method and field used by {@code engine} and {@code distributed}. Without this
 * check, a run would fail midway with a linkage error, and TLC would blame the spec.
 */
final class LinkCheck extends Remapper {
  private final Set<String> seen = new HashSet<>();
  private final Deque<String> unread = new ArrayDeque<>();
  private final Set<String> missing = new TreeSet<>();
  private final Map<String, Set<String>> members = new HashMap<>();

  private LinkCheck() {
    super(Opcodes.ASM9);
  }

  /** Returns the missing TLC classes and members that the root classes refer to, directly or transitively. */
  static List<String> missing(String... roots) {
    LinkCheck check = new LinkCheck();
    for (String root : roots) {
      check.map(root.replace('.', '/'));
    }
    while (!check.unread.isEmpty()) {
      new ClassReader(IsolatedLoader.classFile(check.unread.remove()).orElseThrow())
          .accept(new ClassRemapper(new ClassWriter(0), check), ClassReader.SKIP_DEBUG);
    }
    return List.copyOf(check.missing);
  }

  /** Called by ASM for each class reference. */
  @Override
  public String map(String type) {
    String name = type.replace('/', '.');
    if (seen.add(type) && IsolatedLoader.isIsolated(name)) {
      if (IsolatedLoader.classFile(name).isEmpty()) {
        missing.add(name);
      } else if (!IsolatedLoader.isTlc(name)) {
        unread.add(name);
      }
    }
    return type;
  }

  @Override
  public String mapMethodName(String owner, String name, String descriptor) {
    require(owner, name, descriptor);
    return name;
  }

  @Override
  public String mapFieldName(String owner, String name, String descriptor) {
    require(owner, name, descriptor);
    return name;
  }

  private void require(String owner, String name, String descriptor) {
    String type = owner.replace('/', '.');
    if (IsolatedLoader.isIsolated(type) && seen.add(owner + "." + name + descriptor) && !has(type, name + descriptor)) {
      missing.add(type + "." + name + descriptor);
    }
  }

  /** Returns whether a type has a member. Returns true for a missing type, which is reported separately. */
  private boolean has(String type, String member) {
    return IsolatedLoader.classFile(type).map(ClassReader::new).map(file -> members(type, file).contains(member)
        || file.getSuperName() != null && has(file.getSuperName().replace('/', '.'), member)
        || List.of(file.getInterfaces()).stream().anyMatch(parent -> has(parent.replace('/', '.'), member)))
        .orElse(true);
  }

  private Set<String> members(String type, ClassReader file) {
    Set<String> known = members.get(type);
    if (known != null) {
      return known;
    }
    Set<String> found = new HashSet<>();
    members.put(type, found);
    file.accept(new ClassVisitor(Opcodes.ASM9) {
      @Override
      public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        found.add(name + descriptor);
        return null;
      }

      @Override
      public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        found.add(name + descriptor);
        return null;
      }
    }, ClassReader.SKIP_CODE);
    return found;
  }
}
