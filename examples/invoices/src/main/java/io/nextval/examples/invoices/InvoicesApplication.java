package io.nextval.examples.invoices;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs one day of the {@link Demo}. */
@SpringBootApplication
public class InvoicesApplication {
    public static void main(String[] args) {
        String day = args.length == 1 ? args[0] : "";
        if (!day.equals("first-day") && !day.equals("second-day")) {
            System.err.println("Usage: java -jar JAR first-day|second-day");
            System.err.println("Set the environment variables URL and DATABASE to JDBC URLs.");
            System.exit(2);
        }
        try (ConfigurableApplicationContext context =
                SpringApplication.run(InvoicesApplication.class)) {
            Demo demo = context.getBean(Demo.class);
            if (day.equals("first-day")) {
                demo.firstDay();
            } else {
                demo.secondDay();
            }
        }
    }
}
