from django.db import migrations, models

STATUSES = [("DRAFT", "Draft"), ("OPEN", "Open"), ("PAID", "Paid"), ("CANCELLED", "Cancelled")]


class Migration(migrations.Migration):
    initial = True
    operations = [
        migrations.CreateModel(
            "Invoice",
            [
                ("id", models.BigAutoField("ID", auto_created=True, primary_key=True, serialize=False)),
                ("email", models.EmailField(max_length=254)),
                ("total", models.DecimalField(max_digits=10, decimal_places=2)),
                ("note", models.TextField(blank=True)),
                ("status", models.CharField(max_length=10, choices=STATUSES, default="DRAFT")),
                ("finalized_at", models.DateTimeField(null=True, blank=True)),
                ("number", models.CharField(max_length=20, blank=True)),
            ],
        )
    ]
