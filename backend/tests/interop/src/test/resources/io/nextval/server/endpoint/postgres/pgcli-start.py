"""Runs what pgcli does at its start: it reads the catalog for its completions."""
import os

from pgcli.completion_refresher import CompletionRefresher
from pgcli.pgcompleter import PGCompleter
from pgcli.pgexecute import PGExecute

executor = PGExecute(*(os.environ["PG" + name] for name in ("DATABASE", "USER", "PASSWORD", "HOST", "PORT")))
completer = PGCompleter()
for refresh in CompletionRefresher.refreshers.values():
    refresh(completer, executor)
assert "pg_sequences" in completer.dbmetadata["views"]["pg_catalog"]
