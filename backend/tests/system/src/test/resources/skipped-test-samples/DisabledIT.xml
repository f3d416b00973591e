<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-failsafe-plugin/xsd/failsafe-test-report.xsd" version="3.0.2" name="sample.DisabledIT" time="0.013" tests="2" errors="0" skipped="2" failures="0" flakes="0">
  <testcase name="one" classname="sample.DisabledIT" time="0.0">
    <skipped message="needs a tool"/>
  </testcase>
  <testcase name="two(int)" classname="sample.DisabledIT" time="0.0">
    <skipped message="needs a tool"/>
  </testcase>
</testsuite>
