from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("invoices", "0001_initial")]
    operations = [
        migrations.CreateModel(
            "Mailing",
            [
                (
                    "invoice",
                    models.OneToOneField("invoices.invoice", models.PROTECT, primary_key=True, serialize=False),
                )
            ],
        ),
        # Customers already have the invoices of the former counter.
        migrations.RunSQL(
            "INSERT INTO invoices_mailing SELECT id FROM invoices_invoice WHERE number <> ''",
            migrations.RunSQL.noop,
        ),
    ]
