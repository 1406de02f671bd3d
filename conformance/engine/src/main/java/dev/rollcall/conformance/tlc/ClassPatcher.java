package dev.rollcall.conformance.tlc;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.Superclass;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rewrites TLC's bytecode to call {@code engine.TlcHooks}, which documents the reason for each patch. JDK calls are
 * redirected everywhere. Every other patch targets a specific site, and a jar that lacks the site is rejected.
 */
final class ClassPatcher {
  private static final ClassDesc HOOKS = ClassDesc.of(ClassPatcher.class.getPackageName() + ".engine.TlcHooks");
  private static final ClassDesc VALUE = ClassDesc.of("tlc2.value.impl.Value");
  private static final String FUNCTION = "tlc2/value/impl/FcnLambdaValue";
  private static final String LIVENESS = "tlc2/tool/liveness/Liveness";
  private static final String WRITER = "tlc2/util/IStateWriter";

  private static final String TO_TUPLE = FUNCTION + ".toTuple";
  private static final String TO_DNF = "tlc2/tool/liveness/LNConj.toDNF";

  private static final Map<String, ClassDesc> CLASSES =
      Map.of("java/rmi/server/UnicastRemoteObject", HOOKS.nested("Local"));
  private static final String LEXER_INPUT = "tla2sany/parser/SimpleCharStream";
  private static final Map<String, ClassDesc> LEXER_CLASSES =
      Map.of("java/io/InputStreamReader", HOOKS.nested("SourceReader"));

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

  private static final List<String> SITES =
      Stream.of(INSTANCE_CALLS.keySet(), PREDICATES.keySet(), Set.of(TO_TUPLE, TO_DNF)).flatMap(Set::stream).sorted()
          .toList();
  private static final List<String> CLASSES_WITH_SITES =
      SITES.stream().map(site -> site.substring(0, site.indexOf('.'))).distinct().toList();

  private final String caller;
  /** The JDK classes that hooks replace in this class. */
  private final Map<String, ClassDesc> replacements;
  /** The patch sites found in TLC's bytecode so far. */
  private final Set<String> matched;

  private ClassPatcher(ClassModel type, Set<String> matched) {
    this.caller = type.thisClass().asInternalName();
    this.replacements = caller.equals(LEXER_INPUT) ? LEXER_CLASSES : CLASSES;
    this.matched = matched;
  }

  /**
   * Returns the patches whose sites are missing from a TLC jar. Skipping them would silently bring back TLC's bugs.
   *
   * @param classFiles looks up the jar's unpatched classes by name
   */
  static List<String> unmatched(Function<String, Optional<byte[]>> classFiles) {
    ClassFile format = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    Set<String> matched = new HashSet<>();
    CLASSES_WITH_SITES.stream().flatMap(name -> classFiles.apply(name.replace('/', '.')).stream()).map(format::parse)
        .forEach(type -> format.transformClass(type, new ClassPatcher(type, matched).transform()));
    return SITES.stream().filter(site -> !matched.contains(site))
        .map(site -> "the code for the patch " + site.replace('/', '.')).toList();
  }

  /** @param format must know TLC's class hierarchy, because a patched method needs new stack map frames */
  static byte[] patch(byte[] classFile, ClassFile format) {
    ClassModel type = format.parse(classFile);
    ClassPatcher patcher = new ClassPatcher(type, new HashSet<>());
    return patcher.changes(type) ? format.transformClass(type, patcher.transform()) : classFile;
  }

  /** Most classes need no patch, and this test is much faster than copying their code. */
  private boolean changes(ClassModel type) {
    for (PoolEntry entry : type.constantPool()) {
      if (entry instanceof MemberRefEntry member
          && (isRedirected(member) || replacements.containsKey(member.owner().asInternalName()))) {
        return true;
      }
    }
    return CLASSES_WITH_SITES.contains(caller) || type.methods().stream().anyMatch(ClassPatcher::isFinalizer);
  }

  private static boolean isRedirected(MemberRefEntry method) {
    return STATIC_CALLS.contains(method.owner().asInternalName() + "." + method.name() + method.type());
  }

  private static boolean isFinalizer(MethodModel method) {
    return method.methodName().equalsString("finalize") && method.methodType().equalsString("()V");
  }

  private ClassTransform transform() {
    ClassTransform members = (type, element) -> {
      switch (element) {
        case Superclass parent -> type.withSuperclass(replaced(parent.superclassEntry()));
        case MethodModel method when isFinalizer(method) -> {
          // Drop finalizers: they could change static state while TlcCopy restores it for a later run. TLC's only
          // finalizer closes files, which the JDK does anyway once they are unreachable.
        }
        default -> type.with(element);
      }
    };
    return members.andThen(rewritingCode(this::write));
  }

  /** Returns a transform in which {@code writer} writes each method's code, given the original code. */
  static ClassTransform rewritingCode(BiConsumer<CodeBuilder, CodeModel> writer) {
    return ClassTransform.transformingMethods((method, element) -> {
      if (element instanceof CodeModel body) {
        method.withCode(code -> writer.accept(code, body));
      } else {
        method.with(element);
      }
    });
  }

  private void write(CodeBuilder code, CodeModel body) {
    MethodModel method = body.parent().orElseThrow();
    String name = caller + "." + method.methodName();
    if (name.equals(TO_TUPLE)) {
      matched.add(TO_TUPLE);
      code.aload(0).invokestatic(HOOKS, "toTuple", MethodTypeDesc.of(VALUE, VALUE)).areturn();
      return;
    }
    Shortcut shortcut = PREDICATES.get(name + method.methodType());
    if (shortcut != null) {
      matched.add(name + method.methodType());
      insert(shortcut, code, method.methodTypeSymbol());
    }
    body.forEach(element -> copy(code, name, element));
  }

  private static void insert(Shortcut shortcut, CodeBuilder code, MethodTypeDesc type) {
    for (int local = 0; local <= type.parameterCount(); local++) {
      code.aload(local);
    }
    code.invokestatic(HOOKS, shortcut.hook(), type.insertParameterTypes(0, CD_Object))
        .ifThen(early -> early.loadConstant(shortcut.result() ? 1 : 0).ireturn());
  }

  private void copy(CodeBuilder code, String method, CodeElement element) {
    switch (element) {
      case OperatorInstruction operator when operator.opcode() == Opcode.IMUL && method.equals(TO_DNF) -> {
        matched.add(TO_DNF);
        code.invokestatic(HOOKS, "countDisjuncts", MethodTypeDesc.of(CD_int, CD_int, CD_int));
      }
      case NewObjectInstruction object -> code.new_(replaced(object.className()));
      case InvokeInstruction call -> copyCall(code, method, call);
      default -> code.with(element);
    }
  }

  private void copyCall(CodeBuilder code, String method, InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    String called = call.name().stringValue();
    if (method.equals(TO_DNF) && called.equals("multiplyExact")) {
      // TLC release 1.8.0 already detects overflow of the disjunct count, so this method needs no patch.
      matched.add(TO_DNF);
    }
    // TLC's trace files also have writeState methods, which must not be redirected.
    boolean isOther = called.equals("writeState") && !owner.equals(WRITER);
    String receiver = isOther ? null : INSTANCE_CALLS.get(caller + "." + called);
    if (isRedirected(call.method())) {
      code.invokestatic(HOOKS, called, call.typeSymbol());
    } else if (receiver != null) {
      matched.add(caller + "." + called);
      // The receiver becomes the hook's first argument, so the operand stack is unchanged.
      code.invokestatic(HOOKS, called, call.typeSymbol().insertParameterTypes(0, ClassDesc.ofInternalName(receiver)));
    } else if (replacements.containsKey(owner)) {
      code.invoke(call.opcode(), replaced(call.owner()), called, call.typeSymbol(), false);
    } else {
      code.with(call);
    }
  }

  private ClassDesc replaced(ClassEntry type) {
    return replacements.getOrDefault(type.asInternalName(), type.asSymbol());
  }
}
