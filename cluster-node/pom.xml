<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.bourse</groupId><artifactId>bourse</artifactId><version>0.13.0</version></parent>
  <artifactId>bourse-cluster-node</artifactId>
  <name>Bourse: replicated service on Aeron Cluster</name>

  <dependencies>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-accounts</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-derivatives</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-engine</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-runtime</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-sbe-schema</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- The reader of the events that this module's tests write; production code never depends on it. -->
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-testing</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The audit of a log against the oracle, for the campaigns of system-tests. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>audit</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The oracle, for the tests. ./bourse up builds without tests, and then this jar does not exist. -->
      <id>oracle</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>io.bourse</groupId><artifactId>bourse-engine</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
