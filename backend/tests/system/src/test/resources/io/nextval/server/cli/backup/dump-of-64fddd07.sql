-- Nextval dump, taken 2027-01-10T08:47:59Z; sequences begin 0 steps further on, as --margin says; with checksum
-- To restore it: nextval restore --dump FILE
-- nextval import and nextval sql refuse it if its margin may be too small.
-- Cluster: 89a8fcdd-0a24-499d-96dd-bdc7ea3a5329
-- Exact positions and rates are at the end of the dump.
CREATE SEQUENCE public.books AS bigint START WITH 1 INCREMENT BY 1 MINVALUE 1 MAXVALUE 9223372036854775807 NO CYCLE CACHE 100 ORDER WITH ACCOUNTS LOADING;
ALTER SEQUENCE public.books START WITH 1;
CREATE SEQUENCE public.fast AS bigint START WITH 1 INCREMENT BY 1 MINVALUE 1 MAXVALUE 9223372036854775807 NO CYCLE CACHE 100 NOORDER LOADING;
ALTER SEQUENCE public.fast START WITH 1 NO LOADING;
CREATE SEQUENCE public.kept AS bigint START WITH 42 INCREMENT BY 1 MINVALUE 1 MAXVALUE 9223372036854775807 NO CYCLE CACHE 100 ORDER LOADING;
ALTER SEQUENCE public.kept START WITH 1 NO LOADING;
ALTER SEQUENCE public.books ADD ACCOUNTS 'AQAEAgAAADltYXJnaW4gb2YgYSByZXN0b3JlIGZyb20gdGhlIGR1bXAgb2YgMjAyNy0wMS0xMFQwODo0Nzo1OVo=';
ALTER SEQUENCE public.books NO LOADING;
-- Exact positions and rates are at the end of the dump.
-- Sequence: public kept 41 true 41 41 7405
-- End of the Nextval dump: 0 users, 1 schema, 3 sequences; SHA-256 b7228e57423ec2a5fbad2cc046ec0952ffa690a128e9bc355c5cd62ed3c8ed2f
