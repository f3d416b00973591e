package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Lifecycles.Outcome.CLEARED_IF_UPDATABLE;
import static io.nextval.hibernate.tests.Lifecycles.Outcome.DRAWN;
import static io.nextval.hibernate.tests.Lifecycles.Outcome.ERROR;
import static io.nextval.hibernate.tests.Lifecycles.Outcome.GIVEN;
import static io.nextval.hibernate.tests.Lifecycles.Outcome.GIVEN_IF_UPDATABLE;

import io.nextval.hibernate.tests.Document.ByIdentity;
import io.nextval.hibernate.tests.Document.BySequence;
import io.nextval.hibernate.tests.Document.Part;

import org.hibernate.Session;
import org.hibernate.StatelessSession;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The table of what an application may do to a new entity in one transaction. */
final class Lifecycles {
    /** What the row and the object must have after the commit. */
    enum Outcome {
        DRAWN,
        GIVEN,
        /** The assigned value if Hibernate updates the column, otherwise an error. */
        GIVEN_IF_UPDATABLE,
        /** No number if Hibernate updates the column, otherwise the drawn one. */
        CLEARED_IF_UPDATABLE,
        ERROR
    }

    /** One row of the table. The steps are the names of {@link Run#step}. */
    record Lifecycle(String steps, Outcome outcome) {
        boolean isStateless() {
            return steps.contains("insert") || steps.contains("upsert");
        }

        /** Returns the parts for which the outcome may differ. */
        List<Part> parts() {
            if (steps.contains("embeddable")) {
                return List.of(Part.EMBEDDED);
            }
            return steps.contains("assign") || steps.contains("clear")
                    ? List.of(Part.values())
                    : List.of(Part.BASIC);
        }

        @Override
        public String toString() {
            return steps;
        }
    }

    static final List<Lifecycle> ALL =
            List.of(
                    new Lifecycle("persist", DRAWN),
                    new Lifecycle("persist, change", DRAWN),
                    new Lifecycle("persist, change, flush, change", DRAWN),
                    new Lifecycle("persist, flush, change", DRAWN),
                    new Lifecycle("persist, change, query, change", DRAWN),
                    new Lifecycle("persist, change, flush, refresh, change", DRAWN),
                    new Lifecycle("persist, change, flush, detach, change, merge", DRAWN),
                    new Lifecycle("persist, change, add IDENTITY entity, change", DRAWN),
                    new Lifecycle("persist, remove, persist, change", DRAWN),
                    new Lifecycle("persist, read only", DRAWN),
                    new Lifecycle("no embeddable, persist, change", DRAWN),
                    new Lifecycle("persist, new embeddable, change", DRAWN),
                    new Lifecycle("attach, persist, change", DRAWN),
                    new Lifecycle("persist, attach, change", DRAWN),
                    new Lifecycle("attach, merge, change", DRAWN),
                    new Lifecycle("merge, change", DRAWN),
                    new Lifecycle("@PreUpdate change, persist, change", DRAWN),
                    new Lifecycle("clear, persist, change", DRAWN),
                    new Lifecycle("persist, flush, detach, clear, change, merge", DRAWN),
                    new Lifecycle("persist, flush, detach, clear, merge", DRAWN),
                    new Lifecycle("assign, persist, change", GIVEN),
                    new Lifecycle("assign, merge, change", GIVEN),
                    new Lifecycle("@PrePersist assign, persist, change", GIVEN),
                    new Lifecycle("persist, assign", GIVEN),
                    new Lifecycle("persist, assign, change", GIVEN),
                    new Lifecycle("persist, assign, add IDENTITY entity", GIVEN),
                    new Lifecycle("assign, persist, clear", DRAWN),
                    new Lifecycle("persist, flush, assign", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, change, flush, assign, change", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, flush, change, flush, assign", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, flush, detach, assign, merge", GIVEN_IF_UPDATABLE),
                    new Lifecycle("@PreUpdate assign, persist, flush, change", GIVEN_IF_UPDATABLE),
                    new Lifecycle("@PostPersist assign, persist, flush", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, flush, refresh, assign", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, flush, detach, merge, assign", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, flush, assign, flush, read only", GIVEN_IF_UPDATABLE),
                    new Lifecycle("persist, flush, clear", CLEARED_IF_UPDATABLE),
                    new Lifecycle("persist, flush, clear, change", CLEARED_IF_UPDATABLE),
                    new Lifecycle("@PostPersist assign, persist", ERROR),
                    new Lifecycle("@PostUpdate assign, persist, flush, change", ERROR),
                    new Lifecycle("persist, flush, read only, assign", ERROR),
                    new Lifecycle("insert", DRAWN),
                    new Lifecycle("clear, insert, change, update", DRAWN),
                    new Lifecycle("insert, change, upsert", DRAWN),
                    new Lifecycle("assign, insert", GIVEN),
                    new Lifecycle("insert, assign, update", GIVEN_IF_UPDATABLE),
                    new Lifecycle("insert, assign, upsert", GIVEN_IF_UPDATABLE),
                    new Lifecycle("insert, clear, upsert", ERROR));

    private Lifecycles() {}

    /** One entity on its way through a lifecycle. */
    static final class Run {
        private final Part part;
        private Document document;

        Run(Document document, Part part) {
            this.document = document;
            this.part = part;
        }

        /** Returns the object that the session stored, and its attachment. */
        List<Document> documents() {
            List<Document> documents = new ArrayList<>(List.of(document));
            if (document.attachment != null) {
                documents.add(document.attachment);
            }
            return documents;
        }

        void perform(Lifecycle lifecycle, Object session) {
            Arrays.stream(lifecycle.steps().split(", ", -1)).forEach(step -> step(step, session));
        }

        private void step(String step, Object session) {
            switch (step) {
                case "change" -> documents().forEach(each -> each.total++);
                case "assign" -> document.assign(part);
                case "clear" -> document.clear(part);
                case "no embeddable" -> document.stamp = null;
                case "new embeddable" -> document.stamp = new Document.Stamp();
                case "attach" -> document.attachment = new BySequence();
                case "@PrePersist assign" -> document.prePersist = () -> document.assign(part);
                case "@PostPersist assign" -> document.postPersist = () -> document.assign(part);
                case "@PreUpdate assign" -> document.preUpdate = () -> document.assign(part);
                case "@PreUpdate change" -> document.preUpdate = () -> document.total++;
                case "@PostUpdate assign" -> document.postUpdate = () -> document.assign(part);
                case "insert" -> ((StatelessSession) session).insert(document);
                case "update" -> ((StatelessSession) session).update(document);
                case "upsert" -> ((StatelessSession) session).upsert(document);
                default -> sessionStep(step, (Session) session);
            }
        }

        private void sessionStep(String step, Session session) {
            switch (step) {
                case "persist" -> session.persist(document);
                case "merge" -> document = session.merge(document);
                case "flush" -> session.flush();
                case "refresh" -> session.refresh(document);
                case "detach" -> session.detach(document);
                case "remove" -> session.remove(document);
                case "read only" -> session.setReadOnly(document, true);
                // Its INSERT runs at once, and the queued ones before it, without a flush.
                case "add IDENTITY entity" -> session.persist(new ByIdentity());
                case "query" ->
                        session.createQuery("select count(*) from " + document.table(), Long.class)
                                .getSingleResult();
                default -> throw new IllegalArgumentException(step);
            }
        }
    }
}
