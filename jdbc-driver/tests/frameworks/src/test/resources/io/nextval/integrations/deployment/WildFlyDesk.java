package shop;

import jakarta.annotation.Resource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;

/** Stores entities with the server's Hibernate, in a JTA transaction. */
@WebServlet("/store")
public class WildFlyDesk extends HttpServlet {
    @PersistenceContext EntityManager manager;
    @Resource UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException {
        try {
            Class<?> entity = Class.forName("shop." + request.getParameter("entity"));
            transaction.begin();
            for (int i = 0; i < Integer.parseInt(request.getParameter("rows")); i++) {
                manager.persist(entity.getConstructor().newInstance());
            }
            manager.flush();
            if (request.getParameter("end").equals("commit")) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
