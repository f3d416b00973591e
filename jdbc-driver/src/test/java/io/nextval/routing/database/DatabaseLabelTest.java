package io.nextval.routing.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A label shows the database's address, and never a user name or password. */
@Timeout(60)
class DatabaseLabelTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    jdbc:postgresql://db:5432/app?user=u&password=s3cret@x | db:5432/app
                    jdbc:postgresql://h1:5432,127.0.0.1:5433/app | h1:5432,localhost:5433/app
                    jdbc:postgresql://127.0.0.1:5432/app | localhost:5432/app
                    jdbc:postgresql://[::1]:5432/app | localhost:5432/app
                    jdbc:postgresql://localhost/ | localhost
                    jdbc:postgresql://10.127.0.1:5401/app | 10.127.0.1:5401/app
                    jdbc:mysql://u:s3cret@db:3306/app | db:3306/app
                    jdbc:mysql://u:s3cr@et@db:3306/app | db:3306/app
                    jdbc:db2://db:50000/APP:user=u;password=s3cret; | db:50000/APP
                    jdbc:sqlserver://db:1433;databaseName=app;password=s3c | db:1433
                    jdbc:oracle:thin:@//db:1521/app | db:1521/app
                    jdbc:oracle:thin:@db:1521:app | db:1521:app
                    jdbc:oracle:thin:u/s3cret@localhost:1521:app | localhost:1521:app
                    jdbc:oracle:thin:u/s3c@ret@//db:1521/app | db:1521/app
                    jdbc:oracle:thin:u/s3cret@(DESCRIPTION=(HOST=db)) | oracle
                    jdbc:mysql://(host=db,password=s3cret)/app | mysql
                    jdbc:db2:app:password=s3cret; | db2
                    jdbc:oracle:thin:@(HOST=db)?password=s3@cret | oracle
                    jdbc:h2:mem:app;USER=u;PASSWORD=s3cret | h2:mem:app
                    jdbc:h2:file:/data/app | h2:file:/data/app
                    jdbc:postgresql:app?password=s3cret | postgresql:app
                    """)
    void showsWhereADatabaseIs(String url, String server) {
        assertThat(DatabaseLabel.server(url)).isEqualTo(server);
        assertThat(DatabaseLabel.hashed(url)).doesNotContain("s3c");
    }

    @Test
    void tellsServersApartWhoseAddressesItDoesNotShow() {
        assertThat(DatabaseLabel.hashed("jdbc:mysql://(host=a,password=p)/app"))
                .isEqualTo(DatabaseLabel.hashed("jdbc:mysql://(host=a,password=q)/app"))
                .isNotEqualTo(DatabaseLabel.hashed("jdbc:mysql://(host=b,password=p)/app"));
    }
}
