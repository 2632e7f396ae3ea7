# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The client and the group of etcd, and a short run of the whole benchmark."""

from pathlib import Path
import socket
import threading
import time

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.harness import HOST
from robot_swarm_orch.evaluation.benchmarks.services.etcd import EtcdGroup, find_etcd, Line, PUT
from robot_swarm_orch.evaluation.benchmarks.subjects import Timers

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def line():
    """Return a connection and the other end of it."""
    with socket.socket() as listener:
        listener.bind((HOST, 0))
        listener.listen()
        made = Line(listener.getsockname()[1])
        other, _ = listener.accept()
    yield made, other
    made.close()
    other.close()


def test_an_answer_that_comes_in_pieces_is_put_together(line):
    ours, theirs = line
    ours.send(PUT, {'key': 'a'})
    assert theirs.recv(1000).startswith(b'POST /v3/kv/put HTTP/1.1\r\n')
    whole = b'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"a": 17}'
    for number in range(len(whole) - 1):
        theirs.sendall(whole[number:number + 1])
        assert ours.receive() is None
    theirs.sendall(whole[-1:])
    assert ours.receive() == (200, {'a': 17})


def test_a_refusal_keeps_its_status_and_a_hang_up_is_an_error(line):
    ours, theirs = line
    theirs.sendall(b'HTTP/1.1 503 No\r\ncontent-length: 2\r\n\r\n{}')
    assert ours.receive() == (503, {})
    theirs.close()
    with pytest.raises(OSError):
        ours.receive()


def test_timers_that_etcd_would_refuse_are_refused_before_it_is_started(tmp_path):
    with pytest.raises(ConfigError, match='five heartbeats'):
        EtcdGroup('etcd', tmp_path, Timers(heartbeat_s=0.05, election_s=0.15))


@pytest.mark.skipif(not find_etcd(), reason='etcd is not installed (Debian: etcd-server)')
def test_a_killed_leader_of_etcd_is_replaced_and_comes_back(tmp_path, monkeypatch):
    answers, receive = [], Line.receive

    def recording(line):
        answer = receive(line)
        if answer is not None and answer[0] == 200:
            answers.append((time.monotonic(), answer[1]))
        return answer
    monkeypatch.setattr(Line, 'receive', recording)
    group = EtcdGroup(find_etcd(), Path(tmp_path), Timers())
    try:
        group.open()
        group.write()
        group.write_many(20, 4)
        kills, kill = [], group._supervisor.kill

        def killing(name):
            kills.append((group._leader_id, [one for _, one in answers if 'leader' in one][-1]))
            answers.clear()
            kills.append(kill(name))
            return kills[-1]
        monkeypatch.setattr(group._supervisor, 'kill', killing)
        began_s = time.monotonic()
        trial = group.fail_over()
        whole_s = time.monotonic() - began_s
        # Both times end no earlier than etcd's own evidence of an election, however fast that was.
        (old_id, old), killed_s = kills
        assert old['leader'] == old_id
        written_s = min(at_s for at_s, one in answers if 'leader' not in one
                        and int(one['header']['raft_term']) > int(old['raftTerm']))
        led_s = min(at_s for at_s, one in answers if one.get('leader', '0') not in ('0', old_id))
        assert 0.0 < written_s - killed_s <= trial.write_s <= whole_s
        assert 0.0 < led_s - killed_s <= trial.lead_s <= whole_s
        group.restore()
        group.write()
    finally:
        group.close()
    assert threading.active_count() < 50
