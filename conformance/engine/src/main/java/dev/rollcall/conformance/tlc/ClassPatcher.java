package dev.rollcall.conformance.tlc;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Leads calls that TLC makes, and uses of a class, to {@code engine.TlcHooks}, which says of each why. Uses of the JDK
 * are replaced wherever they occur. Any other patch has its place, and a jar without that place is rejected.
 */
final class ClassPatcher extends ClassVisitor {
  private static final String HOOKS = ClassPatcher.class.getPackageName().replace('.', '/') + "/engine/TlcHooks";
  private static final String FUNCTION = "tlc2/value/impl/FcnLambdaValue";
  private static final String LIVENESS = "tlc2/tool/liveness/Liveness";
  private static final String WRITER = "tlc2/util/IStateWriter";

  private static final String TO_TUPLE = FUNCTION + ".toTuple";
  private static final String TO_DNF = "tlc2/tool/liveness/LNConj.toDNF";

  private static final Map<String, String> CLASSES = Map.of("java/rmi/server/UnicastRemoteObject", HOOKS + "$Local");

  /** Static methods of the JDK, whichever class of TLC calls them. */
  private static final Set<String> STATIC_CALLS = Set.of(
      "java/lang/System.exit(I)V",
      "java/util/concurrent/Executors.newFixedThreadPool(I)Ljava/util/concurrent/ExecutorService;",
      "java/util/concurrent/Executors.newSingleThreadExecutor()Ljava/util/concurrent/ExecutorService;",
      "java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;");

  /**
   * Methods of objects, by the class that calls and the method's name. The type of the object differs between versions of
   * TLC, so the hook takes a more general one, named here.
   */
  private static final Map<String, String> OBJECT_CALLS = Map.of(
      "tlc2/tool/Worker.getNextStates", "tlc2/tool/ITool",
      "tlc2/tool/Worker.writeState", WRITER,
      "tlc2/tool/ModelChecker$DoInitFunctor.writeState", WRITER,
      "tlc2/output/MP.record", "java/lang/Object",
      "tlc2/tool/liveness/LiveCheck$TableauLiveChecker.recordNode", "tlc2/tool/liveness/TableauDiskGraph",
      LIVENESS + ".simplify", "tlc2/tool/liveness/LiveExprNode",
      LIVENESS + ".cons", "tlc2/util/Context",
      LIVENESS + ".nextElement", "tlc2/tool/IContextEnumerator",
      FUNCTION + ".takeExcept", "tlc2/value/impl/Value",
      "tlc2/value/impl/OpLambdaValue.eval", "tlc2/tool/ITool");

  /** A predicate first asks this hook, and returns {@code result} if that says yes. The hook takes {@code Object}s. */
  private record Shortcut(String hook, boolean result) {}

  private static final Shortcut FINITE = new Shortcut("isFinite", true);

  private static final Map<String, Shortcut> PREDICATES = Map.of(
      "tlc2/value/impl/SetOfFcnsValue.equals(Ljava/lang/Object;)Z", new Shortcut("areEqual", true),
      "tlc2/value/impl/SetOfFcnsValue.isFinite()Z", FINITE,
      "tlc2/value/impl/SetOfRcdsValue.isFinite()Z", FINITE,
      "tlc2/value/impl/SetOfTuplesValue.isFinite()Z", FINITE,
      "tlc2/module/Sequences.isFinite()Z", FINITE,
      "tlc2/tool/liveness/TBPar.isLocallyConsistent()Z", new Shortcut("containsFalse", false));

  private final String caller;
  /** The places of the patches that have matched. */
  private final Set<String> matched;

  private ClassPatcher(ClassVisitor next, String caller, Set<String> matched) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.matched = matched;
  }

  /**
   * Returns the patches that do not match a TLC. Without them, its bugs would be back unnoticed.
   *
   * @param classFiles its unpatched classes, by name
   */
  static List<String> unmatched(Function<String, Optional<byte[]>> classFiles) {
    List<String> places = Stream.of(OBJECT_CALLS.keySet(), PREDICATES.keySet(), Set.of(TO_TUPLE, TO_DNF))
        .flatMap(Set::stream).sorted().toList();
    Set<String> matched = new HashSet<>();
    places.stream().map(place -> place.substring(0, place.indexOf('.')).replace('/', '.')).distinct()
        .flatMap(name -> classFiles.apply(name).stream()).map(ClassReader::new).forEach(reader -> reader.accept(
            new ClassPatcher(new ClassWriter(0), reader.getClassName(), matched), ClassReader.SKIP_DEBUG));
    return places.stream().filter(place -> !matched.contains(place))
        .map(place -> "the code for the patch " + place.replace('/', '.')).toList();
  }

  static byte[] patch(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(0);
    ClassVisitor remapper = new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, CLASSES));
    reader.accept(new ClassPatcher(remapper, reader.getClassName(), new HashSet<>()), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    if (name.equals("finalize") && descriptor.equals("()V")) {
      // It would run during a later run of the same copy, and change static state while TlcCopy restores that.
      // The only one closes files, which the JDK does for an unreachable file anyway.
      return null;
    }
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    String method = caller + "." + name;
    if (method.equals(TO_TUPLE)) {
      matched.add(TO_TUPLE);
      next.visitCode();
      next.visitVarInsn(Opcodes.ALOAD, 0);
      next.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, "(Ltlc2/value/impl/Value;)Ltlc2/value/impl/Value;",
          false);
      next.visitInsn(Opcodes.ARETURN);
      next.visitMaxs(1, 1);
      next.visitEnd();
      return null;
    }
    Shortcut shortcut = PREDICATES.get(method + descriptor);
    return new MethodVisitor(Opcodes.ASM9, next) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (shortcut != null) {
          matched.add(method + descriptor);
          insert(shortcut, next, descriptor);
        }
      }

      @Override
      public void visitInsn(int opcode) {
        if (opcode == Opcodes.IMUL && method.equals(TO_DNF)) {
          matched.add(TO_DNF);
          super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "countDisjuncts", "(II)I", false);
        } else {
          super.visitInsn(opcode);
        }
      }

      @Override
      public void visitMaxs(int stack, int locals) {
        super.visitMaxs(shortcut == null ? stack : Math.max(stack, locals), locals);
      }

      @Override
      public void visitMethodInsn(int opcode, String owner, String called, String type, boolean onInterface) {
        if (method.equals(TO_DNF) && called.equals("multiplyExact")) {
          // Release 1.8.0 detects the overflow itself.
          matched.add(TO_DNF);
        }
        // States are also written to traces, by methods of the same name.
        boolean isOther = called.equals("writeState") && !owner.equals(WRITER);
        String object = isOther ? null : OBJECT_CALLS.get(caller + "." + called);
        if (STATIC_CALLS.contains(owner + "." + called + type)) {
          super.visitMethodInsn(opcode, HOOKS, called, type, false);
        } else if (object != null) {
          matched.add(caller + "." + called);
          // The object becomes the first argument: the stack is the same.
          super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, called, type.replace("(", "(L" + object + ";"), false);
        } else {
          super.visitMethodInsn(opcode, owner, called, type, onInterface);
        }
      }
    };
  }

  private static void insert(Shortcut shortcut, MethodVisitor code, String descriptor) {
    for (int local = 0; local <= Type.getArgumentTypes(descriptor).length; local++) {
      code.visitVarInsn(Opcodes.ALOAD, local);
    }
    code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, shortcut.hook(),
        descriptor.replace("(", "(Ljava/lang/Object;"), false);
    Label original = new Label();
    code.visitJumpInsn(Opcodes.IFEQ, original);
    code.visitInsn(shortcut.result() ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
    code.visitInsn(Opcodes.IRETURN);
    code.visitLabel(original);
    code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    // The original may begin with a frame, and no instruction may have two.
    code.visitInsn(Opcodes.NOP);
  }
}
