package dev.rollcall.conformance.tlc;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Patches TLC so that strings pass through {@code engine.StringEscapes} when it fingerprints, writes or reads them.
 * Unlike the patches of {@link ClassPatcher}, these are optional, because a specification in ASCII does not need them.
 */
final class StringPatcher extends ClassVisitor {
  private static final String ESCAPES =
      StringPatcher.class.getPackageName().replace('.', '/') + "/engine/StringEscapes";
  private static final String STRING = "Ljava/lang/String;";

  private boolean escapesWrites;
  private boolean unescapesReads;

  private StringPatcher(ClassVisitor next) {
    super(Opcodes.ASM9, next);
  }

  static byte[] patch(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    if (!reader.getClassName().equals("tlc2/util/FP64") && !reader.getClassName().equals("util/UniqueString")) {
      return classFile;
    }
    ClassWriter writer = new ClassWriter(0);
    StringPatcher patcher = new StringPatcher(writer);
    reader.accept(patcher, 0);
    // Patching only one direction would corrupt strings.
    return patcher.escapesWrites == patcher.unescapesReads ? writer.toByteArray() : classFile;
  }

  @Override
  public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
    return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, exceptions)) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (name.equals("Extend") && descriptor.equals("(J" + STRING + ")J")) {
          super.visitVarInsn(Opcodes.ALOAD, 2);
          call("escape");
          super.visitVarInsn(Opcodes.ASTORE, 2);
        }
      }

      @Override
      public void visitFieldInsn(int opcode, String owner, String field, String type) {
        super.visitFieldInsn(opcode, owner, field, type);
        // Escape at the field, so that the length prefix also counts the escapes.
        if (name.equals("write") && opcode == Opcodes.GETFIELD && type.equals(STRING)) {
          escapesWrites = true;
          call("escape");
        }
      }

      @Override
      public void visitMethodInsn(int opcode, String owner, String called, String type, boolean onInterface) {
        super.visitMethodInsn(opcode, owner, called, type, onInterface);
        if (called.equals("readString")) {
          unescapesReads = true;
          call("unescape");
        }
      }

      private void call(String hook) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, ESCAPES, hook, "(" + STRING + ")" + STRING, false);
      }
    };
  }
}
