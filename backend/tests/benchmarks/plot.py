#!/usr/bin/env python3
"""Draws the throughput tables of the given benchmark page as a PNG beside it. Requires matplotlib."""

import re
import sys
from pathlib import Path

import matplotlib.pyplot as plt

TABLES = {"one counter": "One counter", "many counters": "1,000 counters"}
# The colour of each system, and what it does not guarantee.
SYSTEMS = {
    "Nextval `nextval`": ("#1f5fa8", ""),
    "Nextval `number_for`": ("#1f5fa8", ""),
    "PostgreSQL counter row": ("#d9822b", ""),
    "etcd": ("#d9822b", ""),
    "ZooKeeper": ("#d9822b", ""),
    "PostgreSQL `nextval`": ("#a0a0a0", " (one server, gaps)"),
    "Valkey": ("#a0a0a0", " (one server)"),
}


def read(page, table):
    """Returns each system's rates by column. A failed measurement is None."""
    block = re.search(f"(?s)<!-- {table} -->\n(.*)<!-- end of {table} -->", page).group(1)
    rows = [[cell.strip() for cell in line.strip("|").split("|")] for line in block.splitlines()]
    return {
        row[0]: {
            column: None if cell == "failed" else int(cell.split()[0].replace(",", ""))
            for column, cell in zip(rows[0][1:], row[1:])
        }
        for row in rows[2:]
    }


path = Path(sys.argv[1])
tables = {title: read(path.read_text(encoding="utf-8"), table) for table, title in TABLES.items()}
names = [name for name in SYSTEMS if all(name in table for table in tables.values())]
if not names:
    sys.exit(0)
labels = [name.replace("`", "") + SYSTEMS[name][1] for name in names]
colours = [SYSTEMS[name][0] for name in names]

figure, panels = plt.subplots(2, 3, figsize=(11, 5.2), sharex="col", sharey=True, layout="constrained")
for row, (title, table) in zip(panels, tables.items()):
    for panel, column in zip(row, table[names[0]]):
        rates = [table[name][column] for name in names]
        bars = panel.barh(labels, [rate or 0 for rate in rates], color=colours)
        panel.bar_label(bars, ["failed" if rate is None else f"{rate:,}" for rate in rates], padding=3, fontsize=9)
        panel.set_title(f"{title}, {column}", loc="left", fontsize=11, fontweight="bold")
        panel.margins(x=0.25)
        panel.set_xticks([])
        panel.tick_params(left=False)
        panel.spines[["top", "right", "bottom"]].set_visible(False)
panels[0][0].invert_yaxis()
figure.supxlabel(
    "Numbers per second, with clients and servers on one machine. Grey systems are not replicated."
    " Each column has its own scale.",
    fontsize=10,
)
figure.savefig(path.with_suffix(".png"), dpi=100)
