"""Settings for development. Nextval needs none: the application never connects to it."""

from pathlib import Path

# PGHOST, PGPORT, PGUSER and PGPASSWORD select the server.
DATABASES = {
    "default": {"ENGINE": "django.db.backends.postgresql", "NAME": "shop", "ATOMIC_REQUESTS": True}
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
TIME_ZONE = "Europe/Berlin"
USE_TZ = True

# How long a checkout waits for its invoice's number.
NUMBER_WAIT_SECONDS = 20

EMAIL_BACKEND = "shop.outbox.IdempotentBackend"
EMAIL_FILE_PATH = Path(__file__).resolve().parent.parent / "outbox"
DEFAULT_FROM_EMAIL = "billing@shop.example"

DEBUG = True
SECRET_KEY = "only for this example"
ROOT_URLCONF = "shop.urls"
STATIC_URL = "/static/"
INSTALLED_APPS = [
    "invoices",
    "django.contrib.admin",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.messages",
    "django.contrib.sessions",
    "django.contrib.staticfiles",
]
MIDDLEWARE = [
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
]
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
            ]
        },
    }
]
