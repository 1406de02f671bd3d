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
 * Rewrites TLC's bytecode to call {@code engine.TlcHooks}, which documents the reason for each patch. JDK calls are
 * redirected everywhere. Every other patch targets a specific site, and a jar that lacks the site is rejected.
 */
final class ClassPatcher extends ClassVisitor {
  private static final String HOOKS = ClassPatcher.class.getPackageName().replace('.', '/') + "/engine/TlcHooks";
  private static final String FUNCTION = "tlc2/value/impl/FcnLambdaValue";
  private static final String LIVENESS = "tlc2/tool/liveness/Liveness";
  private static final String WRITER = "tlc2/util/IStateWriter";

  private static final String TO_TUPLE = FUNCTION + ".toTuple";
  private static final String TO_DNF = "tlc2/tool/liveness/LNConj.toDNF";

  private static final Map<String, String> CLASSES = Map.of("java/rmi/server/UnicastRemoteObject", HOOKS + "$Local");
  private static final String LEXER_INPUT = "tla2sany/parser/SimpleCharStream";
  private static final Map<String, String> LEXER_CLASSES = Map.of("java/io/InputStreamReader", HOOKS + "$SourceReader");

  /** Static JDK methods that are redirected in every TLC class. */
  private static final Set<String> STATIC_CALLS = Set.of(
      "java/lang/System.exit(I)V",
      "java/util/concurrent/Executors.newFixedThreadPool(I)Ljava/util/concurrent/ExecutorService;",
      "java/util/concurrent/Executors.newSingleThreadExecutor()Ljava/util/concurrent/ExecutorService;",
      "java/lang/management/ManagementFactory.getPlatformMBeanServer()Ljavax/management/MBeanServer;");

  /**
   * The instance method calls to redirect to static hooks. Maps "calling class.called method" to the type of the hook's
   * receiver parameter. Hooks declare a supertype, because the exact type differs between TLC versions.
   */
  private static final Map<String, String> INSTANCE_CALLS = Map.of(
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

  /**
   * A patch that adds an early return to a boolean TLC method. The method first calls the hook, with {@code Object}
   * arguments. If the hook returns true, the method returns {@code result}.
   */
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
  /** The patch sites found in TLC's bytecode so far. */
  private final Set<String> matched;

  private ClassPatcher(ClassVisitor next, String caller, Set<String> matched) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.matched = matched;
  }

  /**
   * Returns the patches whose sites are missing from a TLC jar. Skipping them would silently bring back TLC's bugs.
   *
   * @param classFiles looks up the jar's unpatched classes by name
   */
  static List<String> unmatched(Function<String, Optional<byte[]>> classFiles) {
    List<String> sites = Stream.of(INSTANCE_CALLS.keySet(), PREDICATES.keySet(), Set.of(TO_TUPLE, TO_DNF))
        .flatMap(Set::stream).sorted().toList();
    Set<String> matched = new HashSet<>();
    sites.stream().map(site -> site.substring(0, site.indexOf('.')).replace('/', '.')).distinct()
        .flatMap(name -> classFiles.apply(name).stream()).map(ClassReader::new).forEach(reader -> reader.accept(
            new ClassPatcher(new ClassWriter(0), reader.getClassName(), matched), ClassReader.SKIP_DEBUG));
    return sites.stream().filter(site -> !matched.contains(site))
        .map(site -> "the code for the patch " + site.replace('/', '.')).toList();
  }

  static byte[] patch(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(0);
    Map<String, String> classes = reader.getClassName().equals(LEXER_INPUT) ? LEXER_CLASSES : CLASSES;
    ClassVisitor remapper = new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, classes));
    reader.accept(new ClassPatcher(remapper, reader.getClassName(), new HashSet<>()), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    if (name.equals("finalize") && descriptor.equals("()V")) {
      // Drop finalizers: they could change static state while TlcCopy restores it for a later run. TLC's only finalizer
      // closes files, which the JDK does anyway once they are unreachable.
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
          // TLC release 1.8.0 already detects overflow of the disjunct count, so this method needs no patch.
          matched.add(TO_DNF);
        }
        // TLC's trace files also have writeState methods, which must not be redirected.
        boolean isOther = called.equals("writeState") && !owner.equals(WRITER);
        String object = isOther ? null : INSTANCE_CALLS.get(caller + "." + called);
        if (STATIC_CALLS.contains(owner + "." + called + type)) {
          super.visitMethodInsn(opcode, HOOKS, called, type, false);
        } else if (object != null) {
          matched.add(caller + "." + called);
          // The receiver becomes the hook's first argument, so the operand stack is unchanged.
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
    // The original code may begin with a stack map frame, and an instruction cannot have two.
    code.visitInsn(Opcodes.NOP);
  }
}
