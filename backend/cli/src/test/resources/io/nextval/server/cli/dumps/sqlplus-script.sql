REM Makes the shop's sequences; it's run by SQL*Plus
SET ECHO ON
WHENEVER SQLERROR EXIT
CONNECT shop/secret@db
PROMPT Sequences: don't stop
CREATE SEQUENCE parcels START WITH 100;
/
CREATE SEQUENCE bins
/
CREATE OR REPLACE PROCEDURE fill AS
BEGIN
  EXECUTE IMMEDIATE 'CREATE SEQUENCE never';
END;
/
INSERT INTO elsewhere VALUES (parcels.NEXTVAL, SYSDATE, -5);
INSERT INTO elsewhere (id) VALUES (parcels.nextval);
SELECT bins.NEXTVAL FROM dual;
EXIT
