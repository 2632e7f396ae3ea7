# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Button presses that no leader has taken outlast a restart of the device node."""

from robot_swarm_orch.devices.buttons import ButtonInputs

BUTTONS = {'call': {'debounce_s': 0}}


def press(inputs, now_s):
    inputs.level('call', now_s, False)
    inputs.level('call', now_s, True)
    return inputs.signal('call')


def test_presses_keep_their_order_ticket_and_id_until_they_are_taken(tmp_path):
    def started():
        return ButtonInputs(BUTTONS, str(tmp_path / 'devices'))
    inputs = started()
    inputs.queues['call'].receive(0.0, 'abc/')
    first = press(inputs, 2.0).opening
    press(inputs, 3.0)
    inputs = started()
    assert inputs.signal('call').opening == first and first.startswith('abc/')
    inputs.queues['call'].receive(0.0, first)
    second = inputs.signal('call').opening
    assert started().signal('call').opening == second not in ('', first)
    inputs.queues['call'].receive(0.0, second)
    assert inputs.signal('call') == started().signal('call') == ('', False, '')


def test_a_damaged_file_is_no_press_and_a_failing_disk_loses_none(tmp_path):
    (tmp_path / 'call.presses').write_bytes(b'\xff\x00 /')
    assert ButtonInputs(BUTTONS, str(tmp_path)).signal('call').opening == ''
    signal = press(ButtonInputs(BUTTONS, str(tmp_path / 'call.presses')), 0.0)
    assert signal.opening and 'cannot be stored' in signal.fault
