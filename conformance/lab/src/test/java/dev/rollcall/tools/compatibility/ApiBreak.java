package dev.rollcall.tools.compatibility;

import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.ClassPathMode;
import japicmp.model.AccessModifier;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.CtField;
import javassist.bytecode.AnnotationDefaultAttribute;

/**
 * A change of an API after which a program no longer compiles or links.
 *
 * @param name the type or member, without {@code dev.rollcall.}; a constructor is the member {@code new}
 * @param kind what has changed, in japicmp's terms where it has one
 */
record ApiBreak(String name, String kind) {
  /** Compares two versions of an API with japicmp. */
  static List<ApiBreak> between(Api before, Api after) throws IOException {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setClassPathMode(ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(classPathOf(before));
    options.setNewClassPath(classPathOf(after));
    return new JarArchiveComparator(options).compare(before.archive(), after.archive()).stream()
        .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW).flatMap(ApiBreak::in).distinct()
        .sorted(Comparator.comparing(ApiBreak::name).thenComparing(ApiBreak::kind)).toList();
  }

  private static List<String> classPathOf(Api api) {
    return ClassPath.thirdParty().with(api.classes()).entries().stream().map(Path::toString).toList();
  }

  private static Stream<ApiBreak> in(JApiClass type) {
    String name = type.getFullyQualifiedName().substring(Api.ROOT.length()).replace('$', '.');
    if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
      return of(name, type);
    }
    // japicmp accepts a new component if the old constructor stays, but it breaks record patterns.
    Stream<ApiBreak> components =
        components(type.getOldClass().orElseThrow()).equals(components(type.getNewClass().orElseThrow()))
            ? Stream.empty() : Stream.of(new ApiBreak(name, "RECORD_COMPONENTS_CHANGED"));
    return Stream.of(components, of(name, type), of(name, type.getSuperclass()),
        type.getInterfaces().stream().flatMap(each -> of(name, each)),
        type.getConstructors().stream().flatMap(each -> of(name + ".new", each)),
        type.getMethods().stream().filter(each -> !isNewOptionalElement(each))
            .flatMap(each -> of(name + "." + each.getName(), each)),
        type.getFields().stream().flatMap(each -> of(name + "." + each.getName(), each))).flatMap(Function.identity());
  }

  private static Stream<ApiBreak> of(String name, JApiCompatibility element) {
    return element.getCompatibilityChanges().stream()
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        // A new default matters only to a class that inherits the method from two interfaces.
        .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT)
        .map(change -> new ApiBreak(name, change.getType().name()));
  }

  /** japicmp takes a new element of an annotation for an abstract method, even if it has a default. */
  private static boolean isNewOptionalElement(JApiMethod method) {
    return method.getChangeStatus() == JApiChangeStatus.NEW
        && method.getNewMethod().orElseThrow().getAttribute(AnnotationDefaultAttribute.tag) != null;
  }

  private static List<String> components(CtClass type) {
    return !Record.class.getName().equals(type.getClassFile2().getSuperclass()) ? List.of()
        : Stream.of(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()))
            .map(CtField::getName).toList();
  }

  /** Returns whether the break is in the package, type or member with this name. */
  boolean isIn(String other) {
    return name.equals(other) || name.startsWith(other + ".");
  }
}
