<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The rules of CONVENTIONS.md that can be checked automatically. Any violation fails the build. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="LineLength"><property name="max" value="130"/><property name="ignorePattern" value="^(package|import) .*|.*https?://.*"/></module>
  <module name="RegexpSingleline"><property name="format" value="\s+$"/><property name="message" value="trailing white space"/></module>
  <module name="RegexpSingleline"><property name="format" value="\b(TODO|FIXME|XXX)\b"/><property name="message" value="finish it, or file an issue: main has no TODO"/></module>
  <module name="RegexpSingleline"><property name="format" value="printStackTrace\("/><property name="message" value="handle or report the error"/></module>
  <module name="RegexpSingleline"><property name="format" value="^\s*//.*;\s*$"/><property name="message" value="commented-out code"/></module>
  <module name="RegexpSingleline">
    <property name="id" value="seed"/>
    <property name="format" value="new (Splittable)?Random\((\)|-?\d|System\.)|Math\.random\(|RandomGenerator\.getDefault|\.shuffle\(\w+\)|(getLong|getInteger|getProperty)\(&quot;seed&quot;|\b(\w*[sS]eed|\w*SEED) = (System|Instant)\."/>
    <property name="message" value="a random test takes its seed from Seeds.seed()"/>
  </module>
  <module name="SuppressionSingleFilter"><property name="id" value="seed"/><property name="files" value="[/\\]src[/\\]main[/\\]"/></module>
  <module name="TreeWalker">
    <!-- Compile-time constants are inlined, so ArchUnit cannot see where they came from: the purity of the engine is
         checked in its imports too. -->
    <module name="ImportControl">
      <property name="file" value="${config.dir}/import-control.xml"/>
      <property name="path" value=".*/src/main/java/io/bourse/engine/.*"/>
    </module>
    <module name="ImportOrder">
      <property name="groups" value="*,/^javax?\./"/>
      <property name="option" value="bottom"/>
      <property name="separated" value="true"/>
      <property name="sortStaticImportsAlphabetically" value="true"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="NeedBraces"/>
    <module name="EmptyCatchBlock"/>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="MissingSwitchDefault"/>
    <module name="FallThrough"/>
    <module name="StringLiteralEquality"/>
    <module name="OneStatementPerLine"/>
    <module name="ModifierOrder"/>
    <module name="UpperEll"/>
    <module name="ArrayTypeStyle"/>
    <module name="MethodLength"><property name="max" value="70"/><property name="countEmpty" value="false"/></module>
    <!-- A signature that is kept for programs of an earlier release cannot be shortened. -->
    <module name="ParameterNumber"><property name="max" value="12"/><property name="ignoreAnnotatedBy" value="Deprecated"/></module>
  </module>
</module>
