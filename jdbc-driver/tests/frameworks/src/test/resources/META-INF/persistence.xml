<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="orders" transaction-type="RESOURCE_LOCAL">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <class>io.nextval.integrations.recipes.EclipseLinkRecipe$Order</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <properties>
      <property name="eclipselink.logging.level" value="WARNING"/>
    </properties>
  </persistence-unit>
  <persistence-unit name="local-ids" transaction-type="RESOURCE_LOCAL">
    <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
    <class>io.nextval.integrations.LocalIdsIT$ByDefault</class>
    <class>io.nextval.integrations.LocalIdsIT$ByGlobalSequence</class>
    <class>io.nextval.integrations.LocalIdsIT$ByIdentity</class>
    <class>io.nextval.integrations.LocalIdsIT$ByLocalSequence</class>
    <class>io.nextval.integrations.LocalIdsIT$ByTable</class>
    <exclude-unlisted-classes>true</exclude-unlisted-classes>
    <properties>
      <property name="eclipselink.ddl-generation" value="create-tables"/>
      <property name="eclipselink.logging.level" value="SEVERE"/>
    </properties>
  </persistence-unit>
</persistence>
