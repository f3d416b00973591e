<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nextval</groupId>
    <artifactId>nextval-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>nextval-jdbc</artifactId>
  <name>Nextval JDBC driver</name>
  <description>Unique, strictly ordered and durable numbers from a Nextval cluster, over JDBC.</description>
  <properties>
    <!-- Users choose the driver's Java, so all its tests count as thorough: CI runs those on the newest. -->
    <thorough.tags>any() | none()</thorough.tags>
    <module.directory>${project.build.directory}/module</module.directory>
    <osgi.imports>javax.crypto,javax.crypto.spec,javax.net,javax.net.ssl,javax.security.auth.x500,javax.sql</osgi.imports>
    <!-- of the parts that only those with Hibernate or Spring Boot use -->
    <osgi.imports.hibernate>jakarta.persistence;resolution:=optional,jakarta.transaction;resolution:=optional,org.hibernate;resolution:=optional,org.hibernate.annotations;resolution:=optional,org.hibernate.boot;resolution:=optional,org.hibernate.boot.model.naming;resolution:=optional,org.hibernate.boot.model.relational;resolution:=optional,org.hibernate.boot.registry;resolution:=optional,org.hibernate.boot.spi;resolution:=optional,org.hibernate.bytecode.enhance.spi;resolution:=optional,org.hibernate.dialect;resolution:=optional,org.hibernate.dialect.sequence;resolution:=optional,org.hibernate.dialect.temptable;resolution:=optional,org.hibernate.engine.jdbc.connections.spi;resolution:=optional,org.hibernate.engine.jdbc.dialect.spi;resolution:=optional,org.hibernate.engine.jdbc.spi;resolution:=optional,org.hibernate.engine.spi;resolution:=optional,org.hibernate.event.service.spi;resolution:=optional,org.hibernate.event.spi;resolution:=optional,org.hibernate.exception;resolution:=optional,org.hibernate.generator;resolution:=optional,org.hibernate.id;resolution:=optional,org.hibernate.id.enhanced;resolution:=optional,org.hibernate.integrator.spi;resolution:=optional,org.hibernate.jdbc;resolution:=optional,org.hibernate.mapping;resolution:=optional,org.hibernate.metamodel.mapping;resolution:=optional,org.hibernate.metamodel.mapping.internal;resolution:=optional,org.hibernate.metamodel.spi;resolution:=optional,org.hibernate.persister.collection;resolution:=optional,org.hibernate.persister.entity;resolution:=optional,org.hibernate.proxy;resolution:=optional,org.hibernate.query;resolution:=optional,org.hibernate.type.descriptor.java;resolution:=optional,org.hibernate.type.descriptor.jdbc;resolution:=optional,org.hibernate.context.spi;resolution:=optional,org.hibernate.cache.spi;resolution:=optional,org.hibernate.cache.spi.access;resolution:=optional,org.hibernate.engine.config.spi;resolution:=optional,org.hibernate.engine.transaction.jta.platform.spi;resolution:=optional,org.hibernate.resource.beans.spi;resolution:=optional,org.hibernate.resource.jdbc.internal;resolution:=optional,org.hibernate.resource.jdbc.spi;resolution:=optional,org.hibernate.type.descriptor;resolution:=optional,org.hibernate.query.spi;resolution:=optional,org.hibernate.query.sqm.internal;resolution:=optional,org.hibernate.query.sqm.mutation.internal;resolution:=optional,org.hibernate.query.sqm.mutation.internal.cte;resolution:=optional,org.hibernate.query.sqm.mutation.internal.temptable;resolution:=optional,org.hibernate.query.sqm.mutation.spi;resolution:=optional,org.hibernate.query.sqm.tree.insert;resolution:=optional,org.hibernate.resource.transaction.spi;resolution:=optional,org.hibernate.query.sqm.function;resolution:=optional,org.hibernate.sql;resolution:=optional,org.hibernate.type.spi;resolution:=optional,org.hibernate.service;resolution:=optional,org.hibernate.service.spi;resolution:=optional,org.hibernate.tool.schema.extract.internal;resolution:=optional,org.hibernate.tool.schema.extract.spi;resolution:=optional,org.hibernate.tool.schema.spi;resolution:=optional,org.hibernate.type;resolution:=optional</osgi.imports.hibernate>
    <osgi.imports.flyway>org.flywaydb.core.api;resolution:=optional,org.flywaydb.core.api.configuration;resolution:=optional,org.flywaydb.core.internal.database.base;resolution:=optional,org.flywaydb.core.internal.jdbc;resolution:=optional,org.flywaydb.core.internal.parser;resolution:=optional</osgi.imports.flyway>
    <osgi.imports.liquibase>liquibase.database;resolution:=optional</osgi.imports.liquibase>
    <osgi.imports.micrometer>io.micrometer.core.instrument;resolution:=optional</osgi.imports.micrometer>
    <osgi.imports.spring>org.springframework.beans.factory.config;resolution:=optional,org.springframework.boot.context.properties.bind;resolution:=optional,org.springframework.util;resolution:=optional,org.springframework.boot.context.event;resolution:=optional,org.springframework.boot.context.properties.source;resolution:=optional,org.springframework.context;resolution:=optional,org.springframework.core.env;resolution:=optional</osgi.imports.spring>
  </properties>
  <dependencies>
    <dependency>
      <!-- Goes into the jar under another name, with what it needs. Optional, so that other modules
           of the same build do not get it a second time. -->
      <groupId>com.ongres.scram</groupId>
      <artifactId>scram-client</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- io.nextval.hibernate; the oldest version that it works with, binary-compatible with the newer ones -->
      <groupId>org.hibernate.orm</groupId>
      <artifactId>hibernate-core</artifactId>
      <version>${hibernate-6.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- For module-info only: the module jakarta.transaction requires it. -->
      <groupId>jakarta.enterprise</groupId>
      <artifactId>jakarta.enterprise.cdi-api</artifactId>
      <version>${cdi.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- io.nextval.liquibase; nothing of what it needs itself -->
      <groupId>org.liquibase</groupId>
      <artifactId>liquibase-core</artifactId>
      <version>${liquibase.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- io.nextval.flyway; what it uses is the same in all versions from 8.1 on -->
      <groupId>org.flywaydb</groupId>
      <artifactId>flyway-core</artifactId>
      <version>${flyway.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- io.nextval.micrometer -->
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <version>${micrometer.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- io.nextval.spring; the oldest version that it works with -->
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot</artifactId>
      <version>${spring-boot-3.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- For .ci/api: compares the packed driver with -Dreleased.driver=JAR. -->
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp-maven-plugin</artifactId>
          <version>${japicmp.version}</version>
          <configuration>
            <oldVersion>
              <file>
                <path>${released.driver}</path>
              </file>
            </oldVersion>
            <newVersion>
              <file>
                <path>${project.build.directory}/${project.build.finalName}.jar</path>
              </file>
            </newVersion>
            <parameter>
              <!-- The exported packages, and the classes that frameworks load by name. -->
              <includes>
                <include>io.nextval.jdbc</include>
                <include>io.nextval.hibernate</include>
                <include>io.nextval.spring</include>
                <include>io.nextval.liquibase</include>
              </includes>
              <includeExclusively>true</includeExclusively>
              <onlyModified>true</onlyModified>
              <ignoreMissingClassesByRegularExpressions>
                <!-- Private classes of the released drivers implement internal interfaces that have moved. -->
                <ignoreMissingClassesByRegularExpression>io\.nextval\.(routing|numbering)\..*</ignoreMissingClassesByRegularExpression>
              </ignoreMissingClassesByRegularExpressions>
              <overrideCompatibilityChangeParameters>
                <overrideCompatibilityChangeParameter>
                  <!-- Reported for a new annotation element even if it has a default. The API has no abstract class. -->
                  <compatibilityChange>METHOD_ABSTRACT_ADDED_TO_CLASS</compatibilityChange>
                  <binaryCompatible>true</binaryCompatible>
                  <sourceCompatible>true</sourceCompatible>
                  <semanticVersionLevel>MINOR</semanticVersionLevel>
                </overrideCompatibilityChangeParameter>
              </overrideCompatibilityChangeParameters>
              <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
              <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
            </parameter>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>templating-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- What the tests of the driver and of the server share. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-helpers</id>
            <phase>generate-test-sources</phase>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/test-helpers/java</source>
              </sources>
            </configuration>
          </execution>
          <execution>
            <id>test-helper-resources</id>
            <goals>
              <goal>add-test-resource</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>src/test-helpers/resources</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Many of these tests wait for timeouts, and need next to no processor. -->
          <forkCount>4</forkCount>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Annotations of the libraries' classes are not on the class path. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <!-- module-info: apart from the other classes, which are compiled on the class path. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>module-info</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${module.directory}" />
                <javac srcdir="src/main/module" destdir="${module.directory}" release="17" includeantruntime="false" modulepathref="maven.compile.classpath">
                  <compilerarg value="--patch-module" />
                  <compilerarg value="io.nextval.jdbc=${project.build.outputDirectory}" />
                  <compilerarg value="--module-version" />
                  <compilerarg value="${project.version}" />
                </javac>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- OSGi: packages of java.* need no import; the test of the jar compares the others. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- always anew: what lies there from the last build holds the libraries already -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <Bundle-ManifestVersion>2</Bundle-ManifestVersion>
              <Bundle-SymbolicName>io.nextval.jdbc</Bundle-SymbolicName>
              <Bundle-Name>${project.name}</Bundle-Name>
              <Bundle-Description>${project.description}</Bundle-Description>
              <Bundle-Version>${project.version}</Bundle-Version>
              <Bundle-License>Apache-2.0</Bundle-License>
              <Export-Package>io.nextval.jdbc;version="${project.version}",io.nextval.hibernate;version="${project.version}"</Export-Package>
              <Import-Package>${osgi.imports},${osgi.imports.flyway},${osgi.imports.hibernate},${osgi.imports.liquibase},${osgi.imports.micrometer},${osgi.imports.spring}</Import-Package>
              <Require-Capability>osgi.ee;filter:="(&amp;(osgi.ee=JavaSE)(version=17))",osgi.extender;filter:="(osgi.extender=osgi.serviceloader.registrar)";resolution:=optional</Require-Capability>
              <Provide-Capability>osgi.serviceloader;osgi.serviceloader="java.sql.Driver";register:="io.nextval.jdbc.NextvalDriver"</Provide-Capability>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- One jar: the libraries go into it under names of its own. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>one-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <!-- The libraries are optional, so users of the jar do not get them. -->
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <relocations>
                <relocation>
                  <pattern>com.ongres</pattern>
                  <shadedPattern>io.nextval.jdbc.shaded</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>com.ongres.*:*</artifact>
                  <excludes>
                    <exclude>META-INF/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>module-info.class</resource>
                  <file>${module.directory}/module-info.class</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/ongres-scram.txt</resource>
                  <file>src/main/licenses/ongres-scram.txt</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/licenses/ongres-stringprep.txt</resource>
                  <file>src/main/licenses/ongres-stringprep.txt</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <execution>
            <!-- The jar above without the frameworks' service files. In an application server, they
                 would name classes that cannot see the libraries of the applications. -->
            <id>appserver</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>appserver</shadedClassifierName>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.nextval:nextval-jdbc</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/services/org.*</exclude>
                    <exclude>META-INF/services/liquibase.*</exclude>
                    <exclude>META-INF/spring.factories</exclude>
                    <exclude>module-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>module-info.class</resource>
                  <file>${module.directory}/module-info.class</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <executions>
          <execution>
            <id>javadoc</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <release>17</release>
              <!-- The jar is a module by now, the sources are not. -->
              <legacyMode>true</legacyMode>
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <quiet>true</quiet>
              <detectJavaApiLink>false</detectJavaApiLink>
              <detectOfflineLinks>false</detectOfflineLinks>
              <notimestamp>true</notimestamp>
              <excludePackageNames>io.nextval.client,io.nextval.client.*,io.nextval.wire,io.nextval.wire.*,io.nextval.hibernate.*,io.nextval.jdbc.batch,io.nextval.jdbc.connection,io.nextval.jdbc.functions,io.nextval.jdbc.functions.*,io.nextval.jdbc.metadata,io.nextval.jdbc.results,io.nextval.jdbc.rows,io.nextval.jdbc.values,io.nextval.flyway,io.nextval.micrometer,io.nextval.numbering,io.nextval.numbering.*,io.nextval.numbering.sql.*,io.nextval.routing,io.nextval.routing.*,io.nextval.rules,io.nextval.spring</excludePackageNames>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
