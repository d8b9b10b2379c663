<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="Checker">
  <module name="BeforeExecutionExclusionFileFilter"><property name="fileNamePattern" value="${legacy.sources}"/></module>
  <module name="SuppressWarningsFilter"/>
  <module name="FileLength"><property name="id" value="length"/><property name="max" value="500"/></module>
  <!-- The builder's methods cannot be split across files, and a third of its lines are Javadoc. -->
  <module name="SuppressionSingleFilter"><property name="id" value="length"/><property name="files" value="MailOutboxBuilder"/></module>
  <module name="FileLength"><property name="max" value="600"/></module>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="AvoidStarImport"/>
    <module name="IllegalImport"><property name="regexp" value="true"/><property name="illegalPkgs" value="(?!dev[.]bookpost[.]).*[.]internal"/></module>
    <module name="NeedBraces"/>
    <module name="OneStatementPerLine"/>
    <module name="MethodLength"><property name="max" value="60"/><property name="countEmpty" value="false"/></module>
    <module name="ParameterNumber"><property name="max" value="7"/></module>
    <module name="CyclomaticComplexity">
      <property name="max" value="12"/>
      <property name="switchBlockAsSingleDecisionPoint" value="true"/>
    </module>
    <module name="MissingJavadocType"/>
    <module name="MatchXpath">
      <property name="query" value="//QUESTION/QUESTION"/>
      <message key="matchxpath.match" value="Replace the nested conditional expression with if or switch."/>
    </module>
  </module>
</module>
