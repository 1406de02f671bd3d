package dev.rollcall.conformance.tlc;

import static java.lang.constant.ConstantDescs.CD_String;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;

/**
 * Patches TLC so that strings pass through {@code engine.StringEscapes} when it fingerprints, writes or reads them.
 * Unlike the patches of {@link ClassPatcher}, these are optional, because a specification in ASCII does not need them.
 */
final class StringPatcher {
  private static final ClassDesc ESCAPES = ClassDesc.of(StringPatcher.class.getPackageName() + ".engine.StringEscapes");
  private static final MethodTypeDesc CONVERSION = MethodTypeDesc.of(CD_String, CD_String);
  private static final Set<String> CLASSES = Set.of("tlc2/util/FP64", "util/UniqueString");

  private boolean escapesWrites;
  private boolean unescapesReads;

  private StringPatcher() {}

  /** @param format as for {@link ClassPatcher#patch} */
  static byte[] patch(byte[] classFile, ClassFile format) {
    ClassModel type = format.parse(classFile);
    if (!CLASSES.contains(type.thisClass().asInternalName())) {
      return classFile;
    }
    StringPatcher patcher = new StringPatcher();
    byte[] patched = format.transformClass(type, ClassPatcher.rewritingCode(patcher::write));
    // Patching only one direction would corrupt strings.
    return patcher.escapesWrites == patcher.unescapesReads ? patched : classFile;
  }

  private void write(CodeBuilder code, CodeModel body) {
    MethodModel method = body.parent().orElseThrow();
    if (method.methodName().equalsString("Extend") && method.methodType().equalsString("(JLjava/lang/String;)J")) {
      code.aload(2).invokestatic(ESCAPES, "escape", CONVERSION).astore(2);
    }
    for (CodeElement element : body) {
      code.with(element);
      // Escape at the field, so that the length prefix also counts the escapes.
      if (method.methodName().equalsString("write") && element instanceof FieldInstruction field
          && field.opcode() == Opcode.GETFIELD && field.typeSymbol().equals(CD_String)) {
        escapesWrites = true;
        code.invokestatic(ESCAPES, "escape", CONVERSION);
      } else if (element instanceof InvokeInstruction call && call.name().equalsString("readString")) {
        unescapesReads = true;
        code.invokestatic(ESCAPES, "unescape", CONVERSION);
      }
    }
  }
}
