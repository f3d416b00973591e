<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-failsafe-plugin/xsd/failsafe-test-report.xsd" version="3.0.2" name="sample.FailsIT" time="0.122" tests="3" errors="1" skipped="0" failures="1" flakes="0">
  <testcase name="runs" classname="sample.FailsIT" time="0.071"/>
  <testcase name="asserts" classname="sample.FailsIT" time="0.01">
    <failure message="expected 1" type="java.lang.AssertionError"/>
  </testcase>
  <testcase name="crashes" classname="sample.FailsIT" time="0.01">
    <error message="closed" type="java.io.IOException"/>
  </testcase>
</testsuite>
