<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="orders">
    <provider>org.hibernate.jpa.HibernatePersistenceProvider</provider>
    <class>io.nextval.hibernate.tests.Order</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <properties>
      <property name="nextval.url" value="jdbc:nextval:mem:PersistenceUnitIT"/>
      <property name="jakarta.persistence.schema-generation.database.action" value="drop-and-create"/>
    </properties>
  </persistence-unit>
</persistence>
