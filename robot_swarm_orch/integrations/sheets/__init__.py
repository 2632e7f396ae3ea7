# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Imports and exports spreadsheets: CSV and XLSX files.

`reading.py` turns a file into rows of cells, using `csv_files.py` and `xlsx_files.py` (with
`xlsx_archive.py` and `number_formats.py`). `columns.py` finds the header by the column names in
`names.py`. `listing.py` iterates over the rows below it for `orders.py`, `stock.py` and
`places.py`, which convert rows to objects and back. `values.py` parses dates and numbers, and
`time_zones.py` the time zone in a header. `writing.py` writes tables.
"""
