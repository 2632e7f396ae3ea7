# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tables that people keep in spreadsheets: CSV and XLSX files, in and out.

`reading.py` makes rows of cells of a file, `csv_files.py` and `xlsx_files.py` for it (with
`xlsx_archive.py` and `number_formats.py`). `columns.py` finds the header by what `names.py` says
columns are called, and `listing.py` goes through the rows below it, for `orders.py`, `stock.py`
and `places.py`, which make of them what they are named after, and rows again. `values.py` reads
dates and numbers as typed, `time_zones.py` the zone in a header. `writing.py` writes tables.
"""
