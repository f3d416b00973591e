package io.nextval.hibernate.cluster;

import org.hibernate.HibernateException;
import org.hibernate.JDBCException;
import org.hibernate.exception.DataException;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.JDBCConnectionException;
import org.hibernate.exception.SQLGrammarException;

import java.sql.SQLException;

/**
 * Errors of the cluster as Hibernate's exceptions, by their SQLSTATE. Not by the dialect of the
 * entities' database, which would read its own meaning into them.
 */
public final class ClusterErrors {
    private ClusterErrors() {}

    public static JDBCException of(String what, SQLException cause) {
        String message = what + " of the Nextval cluster: " + cause.getMessage();
        String state = String.valueOf(cause.getSQLState());
        if (state.startsWith("08") || state.startsWith("28")) {
            return new JDBCConnectionException(message, cause);
        }
        if (state.startsWith("22")) {
            return new DataException(message, cause);
        }
        if (state.startsWith("42") || state.equals("3F000")) {
            return new SQLGrammarException(message, cause);
        }
        return new GenericJDBCException(message, cause);
    }

    public static HibernateException lostServiceFile(Class<?> service, Class<?> provider) {
        return new HibernateException(
                "Hibernate did not load %s, which @NextvalSequence needs. Put the driver on the class path; if you repackage jars, merge their files META-INF/services/%s, for example with the Shade plugin's ServicesResourceTransformer"
                        .formatted(provider.getName(), service.getName()));
    }

    static HibernateException setting(String complaint) {
        return new HibernateException(complaint);
    }
}
