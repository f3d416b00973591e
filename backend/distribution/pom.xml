<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nextval</groupId>
    <artifactId>nextval-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nextval-distribution</artifactId>
  <name>Nextval distribution</name>
  <description>The archive that operators install.</description>
  <properties>
    <unpublished>true</unpublished>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.nextval</groupId>
      <artifactId>nextval-cli</artifactId>
    </dependency>
    <dependency>
      <!-- Orders the build: the distribution's Maven repository contains this module. -->
      <groupId>io.nextval</groupId>
      <artifactId>nextval-testcontainers</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>licenses</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.nextval</excludeGroupIds>
              <includes>META-INF/**/*LICENSE*,META-INF/**/*NOTICE*</includes>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripVersion>true</stripVersion>
              <stripType>true</stripType>
              <silent>true</silent>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The directory maven/ of the distribution: the published artifacts as a repository. -->
            <id>repository</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="repository" location="${project.build.directory}/maven" />
                <macrodef name="publish">
                  <attribute name="artifact" />
                  <attribute name="module" />
                  <sequential>
                    <copy file="${maven.multiModuleProjectDirectory}/@{module}/target/published-pom.xml"
                          tofile="${repository}/io/nextval/@{artifact}/${project.version}/@{artifact}-${project.version}.pom" />
                    <copy file="${maven.multiModuleProjectDirectory}/@{module}/target/@{artifact}-${project.version}.jar"
                          todir="${repository}/io/nextval/@{artifact}/${project.version}" />
                    <!-- A release builds the sources and the Javadoc of every module; other builds have fewer. -->
                    <copy todir="${repository}/io/nextval/@{artifact}/${project.version}">
                      <fileset dir="${maven.multiModuleProjectDirectory}/@{module}/target">
                        <include name="@{artifact}-${project.version}-sources.jar" />
                        <include name="@{artifact}-${project.version}-javadoc.jar" />
                        <include name="@{artifact}-${project.version}-appserver.jar" />
                      </fileset>
                    </copy>
                  </sequential>
                </macrodef>
                <delete dir="${repository}" />
                <publish artifact="nextval-protocol" module="jdbc-driver/protocol" />
                <publish artifact="nextval-jdbc" module="jdbc-driver" />
                <publish artifact="nextval-testcontainers" module="jdbc-driver/testcontainers" />
                <publish artifact="nextval-sql-parser" module="sql/parser" />
                <publish artifact="nextval-sql" module="sql" />
                <publish artifact="nextval-state-machine" module="backend/state-machine" />
                <publish artifact="nextval-server" module="backend/server" />
                <publish artifact="nextval-invoices" module="backend/invoices" />
                <publish artifact="nextval-cli" module="backend/cli" />
                <checksum algorithm="SHA-1" fileext=".sha1">
                  <fileset dir="${repository}" />
                </checksum>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/directory.xml</descriptor>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
              <finalName>nextval-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <!-- For the versions in the examples' poms, which have properties of their own. -->
              <delimiters>
                <delimiter>@</delimiter>
              </delimiters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <includeProvidedScope>false</includeProvidedScope>
                  <outputFormat>json</outputFormat>
                  <outputDirectory>${release.directory}</outputDirectory>
                  <outputName>nextval-${project.version}.cdx</outputName>
                  <skipNotDeployed>false</skipNotDeployed>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>checksums</id>
                <phase>verify</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <java sourcefile="${project.basedir}/src/build/ShadedLibraries.java" fork="true" failonerror="true"
                          jvm="${java.home}/bin/java" classpathref="maven.runtime.classpath">
                      <arg file="${release.directory}/nextval-${project.version}.cdx.json" />
                      <arg value="${scram.version}" />
                    </java>
                    <copy file="${project.build.directory}/nextval-${project.version}.tar.gz" todir="${release.directory}" overwrite="true" />
                    <exec executable="sh" osfamily="unix" failonerror="true">
                      <arg file="${project.basedir}/src/build/linux-archive" />
                      <arg file="${release.directory}" />
                      <arg value="${project.version}" />
                      <arg file="${java.home}" />
                    </exec>
                    <exec executable="cmd" osfamily="windows">
                      <arg line="/c echo linux-archive: left out, because only Linux can build it" />
                    </exec>
                    <fileset id="published" dir="${release.directory}" includes="*.tar.gz,*.json" />
                    <checksum algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}" forceOverwrite="true">
                      <fileset refid="published" />
                    </checksum>
                    <checksum algorithm="SHA-512" fileext=".sha512" pattern="{0}  {1}" forceOverwrite="true">
                      <fileset refid="published" />
                    </checksum>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
