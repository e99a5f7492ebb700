<?xml version="1.0" encoding="UTF-8"?>
<!-- Client libraries for Java that are tried against a running exchange; their own dependencies stay out of its build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.bourse</groupId>
  <artifactId>bourse-client-libraries-test</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.knowm.xchange</groupId><artifactId>xchange-binance</artifactId><version>6.0.0</version></dependency>
    <dependency>
      <groupId>io.github.binance</groupId><artifactId>binance-connector-java</artifactId><version>3.4.1</version>
    </dependency>
  </dependencies>
</project>
