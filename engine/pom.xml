<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.bourse</groupId><artifactId>bourse</artifactId><version>0.13.0</version></parent>
  <artifactId>bourse-engine</artifactId>
  <name>Bourse: matching engine</name>
  <properties>
    <is.internal>false</is.internal>
    <maven.compiler.release>21</maven.compiler.release>
    <test.short.flags>-XX:+UseSerialGC</test.short.flags>
  </properties>

  <dependencies>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <!-- Packs the texts of scenarios. -->
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-sbe-schema</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-testing</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The oracle, for the replicated service and the campaigns of system-tests. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>oracle</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Mutation testing, see docs/contribute/testing.md: mvn -Ppit -pl engine -am process-test-classes -->
      <id>pit</id>
      <properties>
        <pit.classes>io.bourse.engine.*</pit.classes>
        <pit.folder>pit-reports</pit.folder>
        <pit.threads>1</pit.threads>
        <pit.threshold>90</pit.threshold>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId><artifactId>pitest-maven</artifactId>
            <executions>
              <execution><id>mutants</id><phase>process-test-classes</phase><goals><goal>mutationCoverage</goal></goals></execution>
            </executions>
            <configuration>
              <targetClasses>${pit.classes}</targetClasses>
              <targetTests>
                <param>io.bourse.engine.ScenarioTest</param>
                <param>io.bourse.engine.OrderValidatorTest</param>
                <param>io.bourse.engine.ExactMathTest</param>
                <param>io.bourse.engine.collection.HashingTest</param>
                <param>io.bourse.engine.RequestFingerprintTest</param>
                <param>io.bourse.engine.EngineEnumsTest</param>
                <param>io.bourse.engine.EngineLimitsTest</param>
                <param>io.bourse.engine.EngineQueriesTest</param>
                <param>io.bourse.engine.EngineLoaderTest</param>
                <param>io.bourse.engine.collection.IndexedHeapTest</param>
                <param>io.bourse.engine.DeadManTimersTest</param>
                <param>io.bourse.engine.book.BookStructuresTest</param>
                <param>io.bourse.engine.OrderIdListTest</param>
                <param>io.bourse.engine.oracle.FuzzFixedSeedsTest</param>
              </targetTests>
              <threads>${pit.threads}</threads>
              <jvmArgs><param>-Dseed=1</param></jvmArgs>
              <timeoutConstant>20000</timeoutConstant>
              <mutationThreshold>${pit.threshold}</mutationThreshold>
              <reportsDirectory>${project.build.directory}/${pit.folder}</reportsDirectory>
              <timestampedReports>false</timestampedReports>
              <outputFormats><param>HTML</param><param>CSV</param></outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
