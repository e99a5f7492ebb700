<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.bourse</groupId><artifactId>bourse</artifactId><version>0.13.0</version></parent>
  <artifactId>bourse-runtime</artifactId>
  <name>Bourse: configuration and media driver of every process</name>
  <properties><is.internal>false</is.internal></properties>

  <dependencies>
    <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.bourse</groupId><artifactId>bourse-testing</artifactId></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/templates</directory><filtering>true</filtering></resource>
    </resources>
  </build>
</project>
