<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.bourse</groupId><artifactId>bourse</artifactId><version>0.13.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>bourse-system-tests</artifactId>
  <name>Bourse: whole-system tests</name>

  <dependencies>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-sbe-schema</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-client</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-cluster-node</artifactId></dependency>
    <!-- The oracle: each campaign ends by replaying its log through it. -->
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-engine</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-cluster-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-market-data</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-persistence</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-gateway</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-deploy</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <!-- Its chains are compared with real nodes. -->
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-simulator</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-all</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.mina</groupId><artifactId>mina-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <!-- Drives the Chromium of the machine; it downloads none. -->
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <!-- Finds accessibility defects in the web page. -->
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <!-- Reads the compose file, whose services a test runs. -->
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>test</scope></dependency>
    <!-- Compares the public classes of the libraries with those of earlier releases. -->
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-testing</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The exchanges under test run as separate processes; this timeout ends a run that hangs. -->
          <forkedProcessTimeoutInSeconds>3600</forkedProcessTimeoutInSeconds>
          <systemPropertyVariables>
            <bourse.root>${maven.multiModuleProjectDirectory}</bourse.root>
            <bourse.target>${project.build.directory}</bourse.target>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The tests of the benchmarks use fixed ports and every core, so a parallel build must end them first. -->
      <id>after-benchmarks</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency>
          <groupId>io.bourse</groupId><artifactId>bourse-benchmarks</artifactId><version>${project.version}</version>
          <type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
