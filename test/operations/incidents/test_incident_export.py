# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The export of an incident through a gateway in this process, and its downloads."""

import asyncio
import json
from random import Random
from threading import Event, Thread
from types import SimpleNamespace

import pytest

pytest.importorskip('fastapi', reason='fastapi is not installed')
import gateway_rig  # noqa: E402,I100
from planted_secrets import files_in, leaks, planted  # noqa: E402
from recorded_fleets import BLOCKED_LANE, LANE  # noqa: E402
from robot_swarm_orch.domain.audit import NoteTopic  # noqa: E402
from robot_swarm_orch.gateway.app import Gateway  # noqa: E402
from robot_swarm_orch.operations.incidents import transfer  # noqa: E402
from robot_swarm_orch.operations.incidents.archive import Archive, Scope  # noqa: E402
from robot_swarm_orch.operations.incidents.export import Sources, Survey  # noqa: E402
from robot_swarm_orch.operations.incidents.transfer import (  # noqa: E402
    Download, DownloadFailed, FileRequest, Uploads)
from robot_swarm_orch.operations.recorder.recording_file import decode, encode  # noqa: E402
from robot_swarm_orch.operations.recorder.replay import replay  # noqa: E402
from robot_swarm_orch.sim.scenarios.loading import load_scenario  # noqa: E402
from robot_swarm_orch.sim.scenarios.running import Run  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.site.versions import first_drawing, SiteWord  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402

ROUTE = '/admin/incident'
ROBOT_TIME_S = 5e6  # its clock is wrong by far


class Processes:
    """A coordinator and r001, whose texts are all the same. Everybody else is offline."""

    def __init__(self):
        self.text, self.recording, self.site = 'all is well', b'recorded', None

    def process(self):
        return json.dumps({
            'log': self.text, 'versions': {}, 'parameters': {'note': self.text},
            'crashes': [{'trace': self.text}], 'recorder_trouble': None, 'time_s': ROBOT_TIME_S,
            'recordings': [[ROBOT_TIME_S - 9000, 'old.mcap', 8], [ROBOT_TIME_S, 'new.mcap', 8],
                           [ROBOT_TIME_S, '../up.mcap', 8], [ROBOT_TIME_S, 'big.mcap', 1 << 40]],
        }).encode()

    async def survey(self):
        return Survey({'/edge': {'message': self.text}}, ['c1', 'c2'])

    async def download(self, source_id, name):
        if source_id == 'c2':
            return b'[]'
        if source_id not in ('c1', 'r001'):
            raise DownloadFailed(f'offline: {self.text}')
        if name == transfer.PROCESS_FILE:
            return self.process()
        return self.recording or await asyncio.Future()


@pytest.fixture
def rig(tmp_path, monkeypatch):
    processes = Processes()
    own = {'incidents': Sources(processes, processes.process), 'site_word': lambda: processes.site}
    monkeypatch.setattr(gateway_rig, 'Gateway',
                        lambda *arguments, **more: Gateway(*arguments, **{**more, **own}))
    made = gateway_rig.GatewayRig(tmp_path)
    made.processes = processes
    yield made
    made.close()


def exported(rig, query=''):
    """Return the files of an export, and why parts are missing."""
    answer = rig.call('GET', ROUTE + query, 'admin')
    assert answer.status_code == 200, answer.text
    files = files_in(answer.content)
    missing = {one['what']: one['why'] for one in json.loads(files['manifest.json'])['missing']}
    assert answer.headers['X-Missing-Parts'] == str(len(missing))
    return files, missing


def test_only_administrators_export(rig):
    assert [rig.call('GET', ROUTE, role).status_code
            for role in (None, 'viewer', 'operator')] == [401, 403, 403]


def test_an_export_has_the_recordings_of_its_span_and_lists_what_is_missing(rig):
    files, missing = exported(rig)
    assert [name for name in files if name.endswith('.mcap')] == ['robots/r001/new.mcap']
    assert files['coordinators/c1/log.txt'] == files['gateway/log.txt'] == b'all is well'
    assert 'offline' in missing['robots/r002'] and 'malformed' in missing['coordinators/c2']
    assert 'size limit' in missing['robots/r001/big.mcap'] and 'site.yaml' in missing


def test_an_export_ends_at_its_time_limit(rig):
    rig.processes.recording = None
    _, missing = exported(rig, '?robot=r001&wait_s=1')
    assert 'time limit' in ' '.join(missing.values()) and 'robots/r002' not in missing


def test_silent_robots_leave_time_for_the_recordings_of_the_others(rig):
    download = rig.processes.download
    rig.processes.download = lambda source_id, name: (
        asyncio.Future() if source_id == 'r002' else download(source_id, name))
    files, missing = exported(rig, '?wait_s=6')
    assert 'robots/r001/new.mcap' in files and 'time limit' in missing['robots/r002']


def test_a_process_hides_secrets_before_its_log_goes_onto_the_network():
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.nodes.process.incident_files import process_file
    host = SimpleNamespace(get_parameters_by_prefix=lambda _: {}, aftermath=None,
                           event_log=SimpleNamespace(recent=list(planted().values())))
    file = process_file(host)
    assert b'[hidden]' in file and not leaks({'raw': file}, planted())


def test_no_secret_of_any_kind_is_exported(rig, tmp_path):
    texts, path = list(planted().values()), tmp_path / 'site.yaml'
    path.write_text(json.dumps(LANE) + ''.join(f'\n# {" ".join(one.split())}' for one in texts))
    fleet = Run(load_scenario({**BLOCKED_LANE, 'site': str(path)})).fleet
    recorder = fleet.robots['r001'].record()
    fleet.run(3.0)
    for number, text in enumerate(texts):
        fleet.robots['r001'].arrive('stops', EmergencyStop(f'panel{number}', 1, True, text))
    fleet.run(0.5)
    live, processes = recorder.take(), rig.processes
    processes.text, processes.recording = '\n'.join(texts), encode(live)
    processes.site = SiteWord(0, 0, first_drawing(load_site(path)))
    assert len(leaks({'raw': processes.process()}, planted())) == len(texts)
    files, _ = exported(rig)
    assert not leaks(files, planted())
    assert b'[hidden]' in files['site.yaml']
    assert [one.motion for one in replay(decode(files['robots/r001/new.mcap']).recording)] == [
        tick[3].motion for tick in live.ticks]


def download_from(uploads, is_lost=lambda: False, transfer_id=1):
    """Return a file over a link that repeats every chunk, and loses some messages."""
    download = Download('r001', 'file', transfer_id, 0.0)
    for now_s in (0.1 * step for step in range(10_000)):
        request = download.request(now_s)
        chunk = uploads.step([request] if request and not is_lost() else [], now_s)
        for upload in uploads._uploads.values():
            upload.file.exception()  # wait for the thread
        if chunk and not is_lost() and (data := download.receive([chunk] * 2, now_s)):
            return data


def test_downloads_survive_lost_and_repeated_messages():
    rng = Random(1)
    file = rng.randbytes(5 * transfer.CHUNK_BYTES + 1)
    uploads = Uploads(lambda *_: file)
    for number in range(2 * transfer.TRANSFERS_MAX):
        assert download_from(uploads, lambda: rng.random() < 0.1, number) == file


def test_a_failed_download_says_why(tmp_path):
    with pytest.raises(DownloadFailed, match='No such file'):
        download_from(Uploads(lambda _, name: (tmp_path / name).read_bytes()))
    with pytest.raises(DownloadFailed, match='no answer'):
        download_from(Uploads(lambda *_: b'x'), lambda: True)


def test_many_requests_to_a_hanging_disk_block_nobody_and_start_few_threads():
    is_over = Event()
    uploads = Uploads(lambda *_: bytes(is_over.wait(60.0)))
    assert uploads.step([FileRequest('r001', at, 'file', 0) for at in range(99)], 0.0) is None
    assert len(uploads._uploads) == transfer.TRANSFERS_MAX
    is_over.set()


def test_a_process_that_cannot_start_a_thread_fails_only_the_download(monkeypatch):
    def fail(thread):
        raise RuntimeError("can't start new thread")
    with monkeypatch.context() as patch, pytest.raises(DownloadFailed, match='new thread'):
        patch.setattr(Thread, 'start', fail)
        download_from(Uploads(lambda *_: b'x'))


def test_the_counter_of_rejected_tokens_is_not_taken_for_a_token():
    archive, metrics = Archive(Scope('ring', 0.0, 1.0)), json.dumps({'gateway_refused.token': 3})
    archive.files['diagnostics.json'] = [metrics, 'mqtt.token: 1234']
    assert json.loads(files_in(archive.packed())['diagnostics.json']) == [
        metrics, 'mqtt.token: [hidden]']


def test_an_export_is_in_the_audit_trail_and_a_probe_is_not(rig):
    notes = []
    rig.gateway.gate.keep_note = lambda caller, what, _: notes.append(what)
    rig.call('HEAD', ROUTE, 'admin')
    exported(rig, '?robot=r001&around_s=60')
    what, = notes
    assert NoteTopic.read(what).code is NoteTopic.EXPORT_INCIDENT
    assert what.endswith('UTC of r001, 60 s before and after')
