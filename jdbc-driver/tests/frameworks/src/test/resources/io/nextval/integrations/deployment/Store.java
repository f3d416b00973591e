package shop;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

import java.util.ArrayList;
import java.util.List;

/** Stores rows. Arguments: the database's URL, the cluster's URL, the count, and the entities. */
public class Store {
    public static void main(String[] args) throws ReflectiveOperationException {
        Configuration configuration =
                new Configuration()
                        .setProperty("hibernate.connection.url", args[0])
                        .setProperty("hibernate.hbm2ddl.auto", "validate")
                        .setProperty("nextval.url", args[1]);
        List<Class<?>> entities = new ArrayList<>();
        for (int i = 3; i < args.length; i++) {
            entities.add(Class.forName("shop." + args[i]));
        }
        entities.forEach(configuration::addAnnotatedClass);
        try (SessionFactory factory = configuration.buildSessionFactory();
                Session session = factory.openSession()) {
            session.beginTransaction();
            for (Class<?> entity : entities) {
                for (int i = 0; i < Integer.parseInt(args[2]); i++) {
                    session.persist(entity.getConstructor().newInstance());
                }
            }
            session.getTransaction().commit();
        }
    }
}
