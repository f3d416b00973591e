from pathlib import Path

from django.db import migrations


def statements(name):
    """Reads SQL that `nextval attach` has printed, with an empty line after each statement."""
    return Path(__file__).with_name(name).read_text().strip().split("\n\n")


class Migration(migrations.Migration):
    atomic = False  # PostgreSQL builds an index concurrently only outside a transaction.
    dependencies = [("invoices", "0002_mailing")]
    operations = [migrations.RunSQL(statements("0003_nextval.sql"), statements("0003_nextval_back.sql"))]
