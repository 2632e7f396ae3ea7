# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The web UI names its own controls where the CLI names an option."""

import pytest

pytest.importorskip('fastapi', reason='fastapi is not installed')
from robot_swarm_orch.gateway.order_sheets.preview import for_page  # noqa: E402
from robot_swarm_orch.integrations.sheets.file_options import OptionHint  # noqa: E402


@pytest.mark.parametrize('row', OptionHint.codes(), ids=repr)
def test_the_page_names_no_option_of_the_command_line(row):
    hint = row(**dict.fromkeys(row.formats, 'x'))
    assert '--' in hint and '--' not in for_page(hint)
    assert for_page(str(hint)) == for_page(hint)


def test_a_cell_that_reads_like_a_hint_is_quoted_unchanged():
    message = "'specify --encoding' is not a date"
    assert for_page(message) == message
