# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The messages that ask for an option, which has different names in the CLI and the web UI."""

from robot_swarm_orch.domain.reasons import Code, ERROR, INFO, ReasonTable, Severity


def _row(severity: Severity, text: str, in_cli: str, in_web_ui: str) -> Code:
    return Code(severity, f'{text} {in_cli}', f'{text} {in_web_ui}')


class OptionHint(ReasonTable):
    """What a spreadsheet leaves open, and how to specify it."""

    SHEET = _row(ERROR, '{file} has several possible sheets:',
                 'choose one with --sheet, {sheets}', 'enter one under File options: {sheets}')
    ENCODING = _row(ERROR, '{file} is not UTF-8 and could be read as {readings}: save it as "CSV '
                    'UTF-8" or .xlsx, or',
                    'specify --encoding', 'choose the encoding under File options')
    DATES = _row(ERROR, '{cell} is ambiguous: the day could be {first} or {second}. Write it as '
                 '{year}-MM-DD, or',
                 'use --dates dmy or mdy', 'choose the date format under File options')
    IDS = _row(INFO, 'there is no id column, so ids are built from the file name and row: '
               '{first}. A file with this name is submitted only once; for a new list,',
               'use another name or --ids', 'use another name')
