import os

SECRET_KEY = "test"
INSTALLED_APPS = ["shop"]
RELEASE = int(os.environ["RELEASE"])
# The second release widens each id, for which Django 3.2 creates a new sequence.
DEFAULT_AUTO_FIELD = "django.db.models." + ("AutoField" if RELEASE == 1 else "BigAutoField")
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "shop"}}
