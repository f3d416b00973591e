"""These tests need no Nextval. The test database has the guard, because a migration creates it."""

import io
import threading
import time

from django.contrib.auth.models import User
from django.core import mail
from django.core.management import call_command
from django.db import DatabaseError, connection, transaction
from django.test import TestCase, TransactionTestCase, override_settings

from .models import Invoice, Mailing

ORDER = {"email": "ada@example.com", "total": "10.00"}


def number_due_invoices():
    """Stands in for `nextval number`, which cannot see the rows of a test that never commits."""
    due = list(Invoice.objects.filter(finalized_at__isnull=False, number=""))
    for invoice in due:
        Invoice.objects.filter(pk=invoice.pk).update(number=f"TEST-{invoice.pk}")
    return due


def run_mailer():
    call_command("mail_invoices", "--once", stdout=io.StringIO())


class InvoiceTests(TestCase):
    def setUp(self):
        self.invoice = Invoice.objects.create(**ORDER)
        self.number = f"TEST-{self.invoice.pk}"

    def issue(self):
        """Leaves self.invoice stale: its row has a number, but the object has none."""
        self.invoice.finalize()
        number_due_invoices()

    def test_stale_save_keeps_the_number(self):
        self.issue()
        self.invoice.mark_paid()
        self.invoice.refresh_from_db()
        self.assertEqual((self.invoice.number, self.invoice.status), (self.number, "PAID"))

    def test_stale_draft_keeps_the_number_and_the_date(self):
        draft = Invoice.objects.get()
        self.issue()
        draft.save()
        draft.refresh_from_db()
        self.assertEqual((draft.number, draft.finalized_at), (self.number, self.invoice.finalized_at))

    def test_stale_draft_leaves_the_invoice_due(self):
        draft = Invoice.objects.get()
        self.invoice.finalize()
        draft.save()
        self.assertEqual(number_due_invoices(), [self.invoice])

    def test_another_number_is_refused(self):
        self.issue()
        self.invoice.number = "TEST-0"
        self.assertRaises(DatabaseError, self.invoice.save)

    def test_cancelled_draft_gets_no_number(self):
        self.invoice.cancel()
        self.invoice.finalize()
        self.assertEqual(number_due_invoices(), [])

    def test_copy_is_a_new_document(self):
        self.issue()
        copy = self.invoice.copy()
        copy.finalize()
        self.assertEqual(number_due_invoices(), [copy])
        keys = {row.nextval_key for row in Invoice.objects.raw("SELECT * FROM invoices_invoice")}
        self.assertEqual(len(keys - {None}), 2)

    def test_copy_cannot_keep_the_number(self):
        self.issue()
        self.invoice.refresh_from_db()
        self.invoice.pk = None
        self.assertRaises(DatabaseError, self.invoice.save)

    def test_admin_edits_a_final_invoice_but_does_not_delete_it(self):
        self.issue()
        self.client.force_login(User.objects.create_superuser("clerk"))
        page = f"/admin/invoices/invoice/{self.invoice.pk}"
        self.client.post(f"{page}/change/", {**ORDER, "note": "called", "number": "TEST-0"})
        self.assertEqual(self.client.post(f"{page}/delete/", {"post": "yes"}).status_code, 403)
        self.invoice.refresh_from_db()
        self.assertEqual((self.invoice.number, self.invoice.note), (self.number, "called"))

    def test_stale_save_causes_no_second_mail(self):
        self.issue()
        run_mailer()
        self.invoice.mark_paid()
        run_mailer()
        self.assertEqual([each.subject for each in mail.outbox], [f"Invoice {self.number}"])

    def test_repeated_mail_has_the_same_message_id(self):
        self.issue()
        run_mailer()
        Mailing.objects.all().delete()  # as after a kill between sending and recording
        run_mailer()
        first, second = (each.message()["Message-ID"] for each in mail.outbox)
        self.assertEqual(first, second)


class CheckoutTests(TransactionTestCase):
    def test_waits_for_the_number_after_its_commit(self):
        def numbering():  # A thread has its own connection, and sees only committed rows.
            while not number_due_invoices():
                time.sleep(0.05)
            connection.close()

        threading.Thread(target=numbering, daemon=True).start()
        answer = self.client.post("/checkout", ORDER).json()
        self.assertEqual(answer["number"], f"TEST-{answer['id']}")

    def test_refuses_to_wait_inside_a_transaction(self):
        with transaction.atomic(), self.assertRaises(RuntimeError), self.assertLogs("django.request"):
            self.client.post("/checkout", ORDER)

    @override_settings(NUMBER_WAIT_SECONDS=0)
    def test_succeeds_while_the_numbering_is_down(self):
        response = self.client.post("/checkout", ORDER)
        self.assertEqual((response.status_code, response.json()["number"]), (202, None))
        self.assertIsNotNone(Invoice.objects.get().finalized_at)
