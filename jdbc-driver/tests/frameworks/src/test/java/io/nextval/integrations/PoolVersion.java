package io.nextval.integrations;

import io.nextval.jdbc.NextvalDataSource;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

/** One version of HikariCP, from its own jar, with a pool of one connection. */
final class PoolVersion implements AutoCloseable {
    private final URLClassLoader loader;
    private final DataSource pool;

    PoolVersion(Path jar, String url) throws Exception {
        URL logging = LoggerFactory.class.getProtectionDomain().getCodeSource().getLocation();
        loader =
                new URLClassLoader(
                        new URL[] {jar.toUri().toURL(), logging},
                        ClassLoader.getPlatformClassLoader());
        NextvalDataSource source = new NextvalDataSource();
        source.setUrl(url);
        Class<?> type = loader.loadClass("com.zaxxer.hikari.HikariDataSource");
        pool = (DataSource) type.getConstructor().newInstance();
        type.getMethod("setDataSource", DataSource.class).invoke(pool, source);
        type.getMethod("setMaximumPoolSize", int.class).invoke(pool, 1);
    }

    Connection connection() throws SQLException {
        return pool.getConnection();
    }

    @Override
    public void close() throws IOException {
        try (loader) {
            ((AutoCloseable) pool).close();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
