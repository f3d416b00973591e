<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-failsafe-plugin/xsd/failsafe-test-report.xsd" version="3.0.2" name="sample.MethodsIT" time="2.223" tests="5" errors="0" skipped="3" failures="0" flakes="0">
  <testcase name="assumes" classname="sample.MethodsIT" time="0.0">
    <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no compiler
]]></skipped>
  </testcase>
  <testcase name="runs" classname="sample.MethodsIT" time="0.015">
    <system-out><![CDATA[<skipped/>
]]></system-out>
  </testcase>
  <testcase name="disabled" classname="sample.MethodsIT" time="0.0">
    <skipped message="void sample.MethodsIT.disabled() is @Disabled"/>
  </testcase>
  <testcase name="clients(int)[1]" classname="sample.MethodsIT" time="1.89"/>
  <testcase name="clients(int)[2]" classname="sample.MethodsIT" time="0.0">
    <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: 
assumption was not met due to: [no client] 
expected: 1
 but was: 2
Caused by: org.opentest4j.AssertionFailedError: [no client] 
expected: 1
 but was: 2
	... 36 more
]]></skipped>
  </testcase>
</testsuite>
