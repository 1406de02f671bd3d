package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the comparison of two APIs reports breaks and allows additions. */
@Tag("slow")
class ApiBreakTest {
  @TempDir
  Path temp;

  private Api compile(String version, String declaration) throws IOException {
    Path classes = Files.createDirectory(temp.resolve(version));
    Path source = Files.writeString(classes.resolve("T.java"), "package dev.rollcall.door; public " + declaration);
    Javac.compile(List.of(source), ClassPath.of().with(classes), classes);
    return new Api(classes, type -> true);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      class T { public void a() {} }      | class T {}                          | T.a   | METHOD_REMOVED
      class T { protected void a() {} }   | class T { void a() {} }             | T.a   | METHOD_LESS_ACCESSIBLE
      class T {}                          | class T { public T(int a) {} }      | T.new | CONSTRUCTOR_REMOVED
      enum T { A, B }                     | enum T { A }                        | T.B   | FIELD_REMOVED
      class T { public enum U {} }        | class T {}                          | T.U   | CLASS_REMOVED
      class T {}                          | final class T {}                    | T     | CLASS_NOW_NOT_EXTENDABLE
      class T implements Cloneable {}     | class T {}                          | T     | INTERFACE_REMOVED
      interface T { default void a() {} } | interface T { void a(); }           | T.a   | METHOD_NOW_ABSTRACT
      interface T {}                      | interface T { void a(); }           | T.a   | METHOD_ADDED_TO_INTERFACE
      interface T { void a(int... b); }   | interface T { void a(int[] b); }    | T.a   | METHOD_NO_LONGER_VARARGS
      record T(int a) {} | record T(int a, int b) { public T(int a) { this(a, 0); } } | T | RECORD_COMPONENTS_CHANGED
      record T(int a, int b) {}           | record T(int b, int a) {}           | T     | RECORD_COMPONENTS_CHANGED
      """)
  void a_source_or_binary_break_is_reported(String before, String after, String name, String kind) throws IOException {
    assertThat(ApiBreak.between(compile("before", before), compile("after", after)))
        .containsExactly(new ApiBreak("door." + name, kind));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      class T { void a() {} }             | class T { public void b() {} public interface U { void c(); } }
      class T { class U {} }              | class T {}
      interface T { void a(); }           | interface T { default void a() {} default void b() {} }
      @interface T {}                     | @interface T { int a() default 0; }
      enum T { A }                        | enum T { A, B }
      """)
  void an_addition_or_an_internal_change_is_not_reported(String before, String after) throws IOException {
    assertThat(ApiBreak.between(compile("before", before), compile("after", after))).isEmpty();
  }

  @Test
  void a_type_that_is_no_longer_exported_or_listed_is_reported_as_removed() throws IOException {
    Path classes = compile("both", "class T {}").classes();
    Path nothing = Files.createFile(temp.resolve("nothing"));
    Path module = Files.writeString(temp.resolve("module"), "module m {\n  exports dev.rollcall.door;\n}");
    Path list = Files.writeString(temp.resolve("list"), "dev.rollcall.door.T\n");
    ApiBreak removed = new ApiBreak("door.T", "CLASS_REMOVED");

    assertThat(ApiBreak.between(Api.exported(classes, module), Api.exported(classes, nothing))).containsOnly(removed);
    assertThat(ApiBreak.between(Api.listed(classes, list), Api.listed(classes, nothing))).containsOnly(removed);
  }
}
