USE [master]
GO
/****** Object:  Database [Shop]    Script Date:  ******/
CREATE DATABASE [Shop]
GO
USE [Shop]
GO
/****** Object:  Sequence [dbo].[OrderSeq]    Script Date:  ******/
CREATE SEQUENCE [dbo].[OrderSeq] 
 AS [bigint]
 START WITH 1
 INCREMENT BY 1
 MINVALUE -9223372036854775808
 MAXVALUE 9223372036854775807
 CACHE 
GO
CREATE SEQUENCE [dbo].[Tickets] 
 AS [int]
 START WITH 1000
 INCREMENT BY 50
 MINVALUE -2147483648
 MAXVALUE 2147483647
 NO CACHE 
GO
/****** Object:  Table [dbo].[Invoice]    Script Date:  ******/
SET ANSI_NULLS ON
GO
SET QUOTED_IDENTIFIER ON
GO
CREATE TABLE [dbo].[Invoice](
	[Id] [int] IDENTITY(1,1) NOT NULL,
	[Note] [nvarchar](100) NULL,
 CONSTRAINT [PK_Invoice] PRIMARY KEY CLUSTERED 
(
	[Id] ASC
)WITH (PAD_INDEX = OFF, STATISTICS_NORECOMPUTE = OFF) ON [PRIMARY]
) ON [PRIMARY]
GO
CREATE TABLE [dbo].[Ticket](
	[TicketNo] [int] NOT NULL,
	[Big] [decimal](18, 0) IDENTITY(10,10) NOT NULL
) ON [PRIMARY]
GO
CREATE TABLE [dbo].[Seeded]([Id] [smallint] IDENTITY(1,1) NOT NULL)
GO
CREATE TABLE [dbo].[Empty]([Id] [bigint] IDENTITY(1,1) NOT NULL)
GO
SET IDENTITY_INSERT [dbo].[Invoice] ON 

INSERT [dbo].[Invoice] ([Id], [Note]) VALUES (1, N'it''s
CREATE SEQUENCE never')
INSERT [dbo].[Invoice] ([Id], [Note]) VALUES (41, NULL)
SET IDENTITY_INSERT [dbo].[Invoice] OFF
GO
INSERT [dbo].[Ticket] ([TicketNo], [Big]) VALUES (1250, CAST(70 AS Decimal(18, 0)))
GO
ALTER TABLE [dbo].[Ticket] ADD  CONSTRAINT [DF_Ticket]  DEFAULT (NEXT VALUE FOR [dbo].[Tickets]) FOR [TicketNo]
GO
DBCC CHECKIDENT ('[dbo].[Seeded]', RESEED, 600)
GO
CREATE PROCEDURE [dbo].[Fill] AS
BEGIN
CREATE TABLE never (id int IDENTITY(1,1));
CREATE SEQUENCE never_too;
END
GO
