"""Uses the Django example from several threads, until its standard input ends: django-load.py SEED

It prints `saw ID NUMBER` for each number that a customer was told, and the name of each other step.
Any error ends the process with exit code 1.
"""

import os
import random
import sys
import threading
import traceback

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "shop.settings"
sys.path.insert(0, os.getcwd())
django.setup()

from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client

from invoices.models import Invoice

settings.ALLOWED_HOSTS = ["testserver"]
settings.DEBUG = False
settings.NUMBER_WAIT_SECONDS = 2
ADMIN = "/admin/invoices/invoice/"
ORDER = {"email": "new@example.com", "total": "10.00"}
CLERK = User.objects.create_superuser("clerk")
stopping = threading.Event()


def report(line):
    os.write(1, f"{line}\n".encode())


class Worker:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.client = Client()
        self.client.force_login(CLERK)
        self.stale = []

    def post(self, path, data, *statuses):
        response = self.client.post(path, data)
        assert response.status_code in statuses, (path, response.status_code)
        return response

    def act(self, action, invoice):
        self.post(ADMIN, {"action": action, "_selected_action": invoice.pk}, 302)

    def recent(self):
        final = Invoice.objects.exclude(finalized_at=None)
        return self.random.choice(final.order_by("-pk")[:3])

    def checkout(self):
        answer = self.post("/checkout", ORDER, 201, 202).json()
        if answer["number"]:
            report(f"saw {answer['id']} {answer['number']}")

    def finalize(self):
        invoice = Invoice.objects.create(**ORDER)
        draft = Invoice.objects.get(pk=invoice.pk)
        invoice.finalize()
        self.stale.append(self.random.choice([invoice, draft]))  # The draft also lacks the date.

    def save_stale(self):
        """Writes '' before, while and after the number is stored, and after the mail is sent."""
        for invoice in self.random.sample(self.stale, min(3, len(self.stale))) + self.stale[-1:]:
            numbered = Invoice.objects.get(pk=invoice.pk).number
            invoice.save()
            if numbered:
                report("stale save")

    def edit(self):
        invoice = self.recent()
        self.post(f"{ADMIN}{invoice.pk}/change/", {"email": invoice.email, "note": "edited"}, 302)
        report("admin edit")

    def cancel(self):
        draft = Invoice.objects.create(**ORDER)
        self.act("cancel", draft)
        self.act("finalize", draft)
        report("cancelled draft")

    def copy(self):
        self.act("finalize", self.recent().copy())
        report("copy")

    def run(self):
        steps = [self.checkout, self.finalize, self.save_stale] * 2 + [self.edit, self.cancel, self.copy]
        while not stopping.is_set():
            for step in self.random.sample(steps, len(steps)):
                step()


def fail(failure):
    traceback.print_exception(failure.exc_value)
    os._exit(1)


threading.excepthook = fail
for index in range(3):
    threading.Thread(target=Worker(f"{sys.argv[1]} {index}").run).start()
sys.stdin.read()
stopping.set()
