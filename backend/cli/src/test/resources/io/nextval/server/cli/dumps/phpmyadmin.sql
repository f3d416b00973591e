-- phpMyAdmin SQL Dump
-- version 5.2.1
SET SQL_MODE = "NO_AUTO_VALUE_ON_ZERO";
START TRANSACTION;
/*!40101 SET NAMES utf8mb4 */;
--
-- Database: `shop`
--
DELIMITER $$
CREATE DEFINER=`root`@`localhost` PROCEDURE `fill` ()  BEGIN
  CREATE TABLE never (id int AUTO_INCREMENT PRIMARY KEY);
END$$
DELIMITER ;
CREATE TABLE `invoice` (
  `id` int(11) NOT NULL,
  `note` varchar(99) DEFAULT NULL
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;
INSERT INTO `invoice` (`id`, `note`) VALUES
(1, 'it\'s; (41, '),
(17, "a \"quote\"");
ALTER TABLE `invoice`
  ADD PRIMARY KEY (`id`),
  ADD KEY `note` (`note`);
ALTER TABLE `invoice`
  MODIFY `id` int(11) NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=42;
COMMIT;
