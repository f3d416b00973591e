/*M!999999\- enable the sandbox mode */ 
-- MariaDB dump 10.19-11.4.5-MariaDB, for linux-systemd (x86_64)
--
-- Host: localhost    Database: shop
-- ------------------------------------------------------
-- Server version	11.4.5-MariaDB
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO,ANSI' */;
/*M!100616 SET @OLD_NOTE_VERBOSITY=@@NOTE_VERBOSITY, NOTE_VERBOSITY=0 */;

--
-- Current Database: "shop"
--

CREATE DATABASE /*!32312 IF NOT EXISTS*/ "shop" /*!40100 DEFAULT CHARACTER SET latin1 COLLATE latin1_swedish_ci */;

USE "shop";

--
-- Sequence structure for "PARCEL_SEQ"
--

DROP SEQUENCE IF EXISTS "PARCEL_SEQ";
CREATE SEQUENCE "PARCEL_SEQ" start with 1 minvalue 1 maxvalue 9223372036854775806 increment by 1 cache 1000 nocycle;
DO SETVAL("PARCEL_SEQ", 1001, 0);

--
-- Sequence structure for "by_tens"
--

DROP SEQUENCE IF EXISTS "by_tens";
CREATE SEQUENCE "by_tens" start with 1 minvalue 1 maxvalue 5000 increment by 10 nocache cycle;
DO SETVAL("by_tens", 21, 0);

--
-- Sequence structure for "fresh"
--

DROP SEQUENCE IF EXISTS "fresh";
CREATE SEQUENCE "fresh" start with 7 minvalue 1 maxvalue 9223372036854775806 increment by 1 nocache nocycle;
DO SETVAL("fresh", 7, 0);

--
-- Table structure for table "Orders"
--

DROP TABLE IF EXISTS "Orders";
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE "Orders" (
  "id" int(10) unsigned NOT NULL AUTO_INCREMENT,
  "note" varchar(99) DEFAULT NULL,
  "picture" blob DEFAULT NULL,
  PRIMARY KEY ("id")
);
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table "Orders"
--

LOCK TABLES "Orders" WRITE;
/*!40000 ALTER TABLE "Orders" DISABLE KEYS */;
INSERT INTO "Orders" VALUES
(1,'it\'s; CREATE SEQUENCE never;','\0ÿ\'\Z\n'),
(2,'back\\slash \' quote',NULL),
(41,'x',NULL);
/*!40000 ALTER TABLE "Orders" ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table "lines"
--

DROP TABLE IF EXISTS "lines";
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE "lines" (
  "id" bigint(20) NOT NULL AUTO_INCREMENT,
  "n" int(11) DEFAULT NULL,
  KEY "id" ("id")
);
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table "lines"
--

LOCK TABLES "lines" WRITE;
/*!40000 ALTER TABLE "lines" DISABLE KEYS */;
/*!40000 ALTER TABLE "lines" ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table "plain"
--

DROP TABLE IF EXISTS "plain";
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE "plain" (
  "id" int(11) NOT NULL,
  PRIMARY KEY ("id")
);
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table "plain"
--

LOCK TABLES "plain" WRITE;
/*!40000 ALTER TABLE "plain" DISABLE KEYS */;
INSERT INTO "plain" VALUES
(9999);
/*!40000 ALTER TABLE "plain" ENABLE KEYS */;
UNLOCK TABLES;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb3 */ ;
/*!50003 SET character_set_results = utf8mb3 */ ;
/*!50003 SET collation_connection  = utf8mb3_general_ci */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
DELIMITER ;;
/*!50003 CREATE*/ /*!50017 DEFINER=``*/ /*!50003 TRIGGER tr BEFORE INSERT ON plain FOR EACH ROW BEGIN SET NEW.id = NEXTVAL(fresh); END */;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;

--
-- Temporary table structure for view "seen"
--

DROP TABLE IF EXISTS "seen";
/*!50001 DROP VIEW IF EXISTS "seen"*/;
SET @saved_cs_client     = @@character_set_client;
SET character_set_client = utf8mb4;
/*!50001 CREATE VIEW "seen" AS SELECT
 1 AS "id" */;
SET character_set_client = @saved_cs_client;

--
-- Dumping routines for database 'shop'
--
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION' */ ;
/*!50003 DROP PROCEDURE IF EXISTS "fill" */;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb3 */ ;
/*!50003 SET character_set_results = utf8mb3 */ ;
/*!50003 SET collation_connection  = utf8mb3_general_ci */ ;
DELIMITER ;;
CREATE DEFINER=`` PROCEDURE `fill`()
BEGIN
  CREATE TEMPORARY TABLE t (id int AUTO_INCREMENT PRIMARY KEY);
  CREATE TABLE never (id int AUTO_INCREMENT PRIMARY KEY);
END ;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;

--
-- Current Database: "shop"
--

USE "shop";

--
-- Final view structure for view "seen"
--

/*!50001 DROP VIEW IF EXISTS "seen"*/;
/*!50001 CREATE VIEW "seen" AS select "Orders"."id" AS "id" from "Orders" */;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*M!100616 SET NOTE_VERBOSITY=@OLD_NOTE_VERBOSITY */;

-- Dump completed
