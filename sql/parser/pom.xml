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
  <artifactId>nextval-sql-parser</artifactId>
  <name>Nextval SQL parser</name>
  <description>Calcite's parser template with Nextval's statements: generated code only.</description>

  <properties>
    <errorprone.skip>true</errorprone.skip>
    <codegen.directory>${project.build.directory}/codegen</codegen.directory>
    <fmpp.directory>${project.build.directory}/generated-sources/fmpp</fmpp.directory>
  </properties>

  <dependencies>
    <!-- Parsing needs a few of the 40 jars that calcite-core asks for. The others serve its JDBC
             adapter, JSON, spatial functions, compiled plans and remote protocol. The server adds six
             again that no query calls: Calcite lists the methods of all its functions when the first
             plan is made, and the JVM loads the types in them. -->
    <dependency>
      <groupId>org.apache.calcite</groupId>
      <artifactId>calcite-core</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.fasterxml.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-yaml</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.j2objc</groupId>
          <artifactId>j2objc-annotations</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.uzaygezen</groupId>
          <artifactId>uzaygezen-core</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.jayway.jsonpath</groupId>
          <artifactId>json-path</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.yahoo.datasketches</groupId>
          <artifactId>sketches-core</artifactId>
        </exclusion>
        <exclusion>
          <groupId>commons-codec</groupId>
          <artifactId>commons-codec</artifactId>
        </exclusion>
        <exclusion>
          <groupId>commons-io</groupId>
          <artifactId>commons-io</artifactId>
        </exclusion>
        <exclusion>
          <groupId>net.hydromatic</groupId>
          <artifactId>aggdesigner-algorithm</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.calcite.avatica</groupId>
          <artifactId>avatica-metrics</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.commons</groupId>
          <artifactId>commons-dbcp2</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.commons</groupId>
          <artifactId>commons-lang3</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.commons</groupId>
          <artifactId>commons-text</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.httpcomponents.client5</groupId>
          <artifactId>httpclient5</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.httpcomponents.core5</groupId>
          <artifactId>httpcore5</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apiguardian</groupId>
          <artifactId>apiguardian-api</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.checkerframework</groupId>
          <artifactId>checker-qual</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.codehaus.janino</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.jooq</groupId>
          <artifactId>joou-java-6</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.locationtech.jts</groupId>
          <artifactId>jts-core</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.locationtech.jts.io</groupId>
          <artifactId>jts-io-common</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.locationtech.proj4j</groupId>
          <artifactId>proj4j</artifactId>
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
            <id>unpack-template</id>
            <phase>initialize</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.calcite</groupId>
                  <artifactId>calcite-core</artifactId>
                  <version>${calcite.version}</version>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <includes>codegen/templates/Parser.jj,codegen/default_config.fmpp</includes>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>apply-template</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${codegen.directory}/nextval">
                  <fileset dir="src/main/codegen" />
                </copy>
                <!-- COLLATION_ID would swallow names such as shop.orders$a; no statement needs it. -->
                <replace file="${codegen.directory}/templates/Parser.jj"
                         token="(&lt;LETTER&gt;|&lt;DIGIT&gt;)+ (&lt;LETTER&gt;|&lt;DIGIT&gt;|&quot;:&quot;|&quot;.&quot;|&quot;-&quot;|&quot;_&quot;)*"
                         value="&quot;$$$$&quot;" />
                <!-- A quoted name may contain a line break, as in PostgreSQL. -->
                <replace file="${codegen.directory}/templates/Parser.jj"
                         token="(~[&quot;\&quot;&quot;,&quot;\n&quot;,&quot;\r&quot;])"
                         value="(~[&quot;\&quot;&quot;])" />
                <!-- WHERE and the clauses after it need no FROM, as in PostgreSQL. -->
                <replaceregexp file="${codegen.directory}/templates/Parser.jj"
                               match="(&lt;FROM&gt; fromClause = FromClause\(\))(\s+\( where [^E]*)\|\s+E\(\) \{\s+fromClause = null;[^}]*\}"
                               replace="( \1 | { fromClause = null; } )\2" />
                <!-- || binds less than + and more than LIKE, as in PostgreSQL. -->
                <replace file="${codegen.directory}/templates/Parser.jj"
                         token="&lt;CONCAT&gt; { return SqlStdOperatorTable.CONCAT; }"
                         value="&lt;CONCAT&gt; { return new SqlBinaryOperator(&quot;||&quot;, SqlKind.OTHER, 36, true, SqlStdOperatorTable.CONCAT.getReturnTypeInference(), SqlStdOperatorTable.CONCAT.getOperandTypeInference(), SqlStdOperatorTable.CONCAT.getOperandTypeChecker()); }" />
                <!-- ^ is a power, which binds more than *. -->
                <replace file="${codegen.directory}/templates/Parser.jj"
                         token="&lt;CARET&gt; { return SqlStdOperatorTable.BITXOR_OPERATOR; }"
                         value="&lt;CARET&gt; { return new SqlBinaryOperator(&quot;^&quot;, SqlKind.BITXOR, 70, true, null, null, null); }" />
                <!-- Literals of dates and intervals, EXTRACT and date_trunc have PostgreSQL's forms. -->
                <replace file="${codegen.directory}/templates/Parser.jj" failOnNoReplacements="true"
                         token="e = LiteralOrIntervalExpression()"
                         value="e = TimeLiteral() | LOOKAHEAD(2) e = LiteralOrIntervalExpression()" />
                <replaceregexp file="${codegen.directory}/templates/Parser.jj"
                               match="(&lt;EXTRACT&gt; \{ s = span\(\); \}\s+&lt;LPAREN&gt; unit = )TimeUnitOrName"
                               replace="\1ExtractField" />
                <replaceregexp file="${codegen.directory}/templates/Parser.jj"
                               match="node = DateTruncFunctionCall\(\) \{ return node; \}\s+\|"
                               replace="" />
                <!-- interval is a data type here, so CAST needs no alternative for it. -->
                <replaceregexp file="${codegen.directory}/templates/Parser.jj" flags="g"
                               match="\|\s+(LOOKAHEAD\(2\)\s+)?&lt;INTERVAL&gt; e = IntervalQualifier\(\) \{ args.add\(e\); \}"
                               replace="" />
                <!-- text[] is text ARRAY. -->
                <replaceregexp file="${codegen.directory}/templates/Parser.jj"
                               match="(\(\s+)(typeName = CollectionsTypeName\(typeName\))"
                               replace="\1LOOKAHEAD(2) \2" />
                <replaceregexp file="${codegen.directory}/templates/Parser.jj"
                               match="(&lt;ARRAY&gt;)( \{ collectionTypeName = SqlTypeName.ARRAY; \})"
                               replace="( \1 | &lt;LBRACKET&gt; &lt;RBRACKET&gt; )\2" />
                <taskdef name="fmpp" classname="fmpp.tools.AntTask" />
                <fmpp configuration="${codegen.directory}/nextval/config.fmpp"
                      sourceRoot="${codegen.directory}/templates"
                      outputRoot="${fmpp.directory}" />
              </target>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency>
            <groupId>net.sourceforge.fmpp</groupId>
            <artifactId>fmpp</artifactId>
            <version>0.9.16</version>
          </dependency>
          <dependency>
            <groupId>org.freemarker</groupId>
            <artifactId>freemarker</artifactId>
            <version>2.3.35</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>javacc-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-parser</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>javacc</goal>
            </goals>
            <configuration>
              <sourceDirectory>${fmpp.directory}</sourceDirectory>
              <includes>
                <include>**/Parser.jj</include>
              </includes>
              <!-- JavaCC warns of conflicts; the first alternative, which it takes, is right in each. A
                   lookahead of 2 would silence it, but then errors would name the wrong token. -->
              <lookAhead>1</lookAhead>
              <isStatic>false</isStatic>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Generated code is not ours to lint: javac only. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration combine.self="override">
          <release>${maven.compiler.release}</release>
          <showWarnings>false</showWarnings>
          <compilerArgs>
            <arg>-Xlint:none</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
