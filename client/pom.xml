<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.bourse</groupId><artifactId>bourse</artifactId><version>0.13.0</version></parent>
  <artifactId>bourse-client</artifactId>
  <name>Bourse: clients of the cluster and of REST</name>
  <properties><is.internal>false</is.internal></properties>

  <dependencies>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-sbe-schema</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-runtime</artifactId></dependency>
    <!-- Programs that depend on this artifact also get io.bourse.client.trading. -->
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-trading-client</artifactId></dependency>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Only for io.bourse.client.rest. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-testing</artifactId></dependency>
  </dependencies>
</project>
