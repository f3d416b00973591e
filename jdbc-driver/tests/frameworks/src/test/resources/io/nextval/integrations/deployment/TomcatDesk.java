package shop;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** Stores parcels with the application's own Hibernate, and a data source of the server. */
@WebServlet("/store")
public class TomcatDesk extends HttpServlet {
    private SessionFactory factory;

    @Override
    public void init() {
        factory =
                new Configuration()
                        .addAnnotatedClass(Parcel.class)
                        .setProperty("hibernate.connection.datasource", "java:comp/env/jdbc/shop")
                        .buildSessionFactory();
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        try (Session session = factory.openSession()) {
            session.beginTransaction();
            for (int i = 0; i < Integer.parseInt(request.getParameter("rows")); i++) {
                session.persist(new Parcel());
            }
            session.flush();
            if (request.getParameter("end").equals("commit")) {
                session.getTransaction().commit();
            } else {
                session.getTransaction().rollback();
            }
        }
    }
}
