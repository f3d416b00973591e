<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                   xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                   xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
  <changeSet id="1" author="nextval">
    <createTable tableName="customer_orders">
      <column name="id" type="bigint">
        <constraints primaryKey="true"/>
      </column>
      <column name="item" type="text"/>
    </createTable>
    <createSequence sequenceName="orders" startValue="100" incrementBy="5"/>
  </changeSet>
  <changeSet id="2" author="nextval">
    <insert tableName="customer_orders">
      <column name="id" valueComputed="nextval('orders')"/>
      <column name="item" value="tea"/>
    </insert>
    <insert tableName="customer_orders">
      <column name="id" valueSequenceNext="orders"/>
      <column name="item" value="milk"/>
    </insert>
  </changeSet>
</databaseChangeLog>
