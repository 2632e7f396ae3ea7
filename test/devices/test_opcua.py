# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The OPC UA driver at a real server on loopback.

The drivers get a clock that the test sets, so that a busy machine makes no value stale.
"""

from datetime import datetime, timedelta, timezone
from ipaddress import ip_address
import json
import os
import shutil
import signal
import sys
import threading

import pytest
from robot_swarm_orch.devices.device_table import DeviceSignal, read_table
from robot_swarm_orch.devices.driver import link_of
from robot_swarm_orch.domain.buttons import read_signal
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import ALARM, OPEN, QUIET, SHUT

pytest.importorskip('asyncua', reason='asyncua is not installed')
from cryptography import x509  # noqa: E402,I100
from cryptography.hazmat.primitives import hashes, serialization  # noqa: E402
from cryptography.hazmat.primitives.asymmetric import ec  # noqa: E402
from opcua_plc import NAMESPACE, node, PASSWORD, Plc, USER  # noqa: E402
from robot_swarm_orch.devices import opcua_driver  # noqa: E402
from robot_swarm_orch.devices.opcua_certificates import (  # noqa: E402
    distrust, own_identity, thumbprint)
from test_links import free_port, until  # noqa: E402

pytestmark = pytest.mark.tier('commit')


def at(name, **more):
    return {'node': node(name), **more}


GATE = {'ask': at('GateRequest'), 'open': at('GateOpen'), 'shut': at('GateClosed')}


class Clock:
    now_s = 100.0

    def __call__(self):
        return self.now_s


def table_of(folder, **table):
    path = folder / 'doors.yaml'
    path.write_text(json.dumps(table))
    return read_table(str(path))


@pytest.fixture(scope='module')
def running_plc(tmp_path_factory):
    made = Plc(tmp_path_factory.mktemp('plc'), free_port())
    made.start()
    yield made
    made.kill()


@pytest.fixture(scope='module')
def data_dir(tmp_path_factory):
    return tmp_path_factory.mktemp('data')


@pytest.fixture
def plc(running_plc, data_dir):
    shutil.copy(own_identity(data_dir / 'opcua').path, running_plc.trusted)
    running_plc('reset')
    return running_plc


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def connect(tmp_path, data_dir, plc, clock, monkeypatch):
    """Return what starts a driver with further settings; None removes one."""
    for name, value in (('_POLL_S', 0.02), ('_PAUSE_S', 0.2), ('_REJECTED_PAUSE_S', 0.2),
                        ('_READINGS_MAX', 10_000)):
        monkeypatch.setattr(opcua_driver, name, value)
    (tmp_path / 'password').write_text(f'{PASSWORD}\n')
    drivers = []

    def make(server=(), data_dir=data_dir, **devices):
        settings = {'url': plc.url, 'server_cert_file': str(plc.certificate), 'user': USER,
                    'password_file': str(tmp_path / 'password'), 'namespace': NAMESPACE,
                    **dict(server)}
        drivers.append(opcua_driver.OpcUaDriver(table_of(
            tmp_path, opcua={key: value for key, value in settings.items() if value is not None},
            **devices or {'doors': {'gate': GATE}}), clock, str(data_dir)))
        return drivers[-1]
    yield make
    for driver in drivers:
        driver.close()
    until(lambda: all(thread.name != 'opcua' for thread in threading.enumerate()))


def becomes(driver, state, name='gate'):
    until(lambda: driver.look()[name] == state, 60.0)


def fault_with(driver, text, name='gate'):
    """Wait for a fault that contains a text, and return it; the device must count as closed."""
    seen = []
    until(lambda: seen.append(driver.look()[name]) or text in seen[-1].fault)
    assert seen[-1].opening == SHUT
    return seen[-1].fault


def open_gate(plc, driver):
    """Ask for the gate, and open it as the PLC's program would."""
    driver.ask('gate', OPEN)
    until(lambda: plc('get', 'GateRequest') is True, 60.0)
    plc('put', 'GateClosed', False)
    becomes(driver, DeviceSignal(moving=True))
    plc('put', 'GateOpen', True)
    becomes(driver, DeviceSignal(OPEN))


def wait_for_a_poll(plc):
    """Return when the driver has the present values: the poll after that has begun."""
    before = plc('polls')
    until(lambda: plc('polls') >= before + 2)


def test_a_door_works_through_a_restart_that_moves_the_namespace(plc, connect):
    driver = connect()
    becomes(driver, DeviceSignal(SHUT))
    open_gate(plc, driver)
    plc.kill()
    try:
        fault_with(driver, f'no connection to the OPC UA server at {plc.url}')
    finally:
        plc.start(other_namespaces=2)
    until(lambda: plc('get', 'GateRequest') is True, 60.0)  # without being asked again
    becomes(driver, DeviceSignal(SHUT))
    open_gate(plc, driver)
    driver.ask('gate', SHUT)
    until(lambda: plc('get', 'GateRequest') is False)
    assert plc('writes') == [['GateRequest', True], ['GateRequest', False]]


def test_the_values_of_a_frozen_server_expire_and_the_driver_does_not_wait(plc, connect, clock):
    driver = connect()
    open_gate(plc, driver)
    plc.process.send_signal(signal.SIGSTOP)
    try:
        os.waitpid(plc.process.pid, os.WUNTRACED)
        clock.now_s += opcua_driver.FRESH_S - 0.01
        assert driver.look()['gate'] == DeviceSignal(OPEN)
        clock.now_s += 0.02
        assert driver.look()['gate'] == DeviceSignal(fault='the OPC UA server does not answer')
    finally:
        plc.process.send_signal(signal.SIGCONT)
    becomes(driver, DeviceSignal(OPEN))


@pytest.mark.parametrize('is_closing_confirmed', [True, False])
def test_a_state_from_before_a_request_to_open_is_no_answer_to_it(
        plc, connect, is_closing_confirmed):
    driver = connect()
    open_gate(plc, driver)
    if is_closing_confirmed:
        driver.ask('gate', SHUT)
        until(lambda: plc('get', 'GateRequest') is False)
        wait_for_a_poll(plc)
    plc.process.send_signal(signal.SIGSTOP)
    try:
        os.waitpid(plc.process.pid, os.WUNTRACED)
        driver.ask('gate', SHUT)
        driver.ask('gate', OPEN)
        assert driver.look()['gate'] == DeviceSignal(moving=True)
    finally:
        plc.process.send_signal(signal.SIGCONT)
    becomes(driver, DeviceSignal(OPEN))


def test_a_value_of_bad_or_uncertain_quality_counts_as_closed(plc, connect):
    driver = connect(doors={'gate': GATE}, panels={'fire': {'quiet': at('Quiet')}})
    open_gate(plc, driver)
    for quality in ('UncertainLastUsableValue', 'BadNoCommunication', 'UncertainSubstituteValue'):
        plc('put', 'GateOpen', True, quality)
        fault_with(driver, f'{node("GateOpen")} has no valid value: {quality}')
        assert driver.look()['fire'] == DeviceSignal(QUIET)
    plc('put', 'GateOpen', True)
    becomes(driver, DeviceSignal(OPEN))
    plc('enter', 'Suspended')
    fault_with(driver, 'in the state Suspended')
    plc('enter', 'Running')
    becomes(driver, DeviceSignal(OPEN))


def test_a_stopped_program_is_noticed_by_its_counter_and_an_alarm_still_counts(
        plc, connect, clock):
    driver = connect({'heartbeat': at('Cycles')}, doors={'gate': GATE},
                     panels={'fire': {'quiet': at('Quiet')}})
    fault_with(driver, 'waiting for the heartbeat')
    clock.now_s += 5.1
    fault_with(driver, 'is its program running?')
    plc('put', 'Cycles', 2)
    becomes(driver, DeviceSignal(SHUT))
    plc('enter', 'Shutdown')
    fault_with(driver, 'Shutdown')
    plc('reset')  # the counter changes, but no program runs
    fault_with(driver, 'heartbeat')
    plc('put', 'Cycles', 2)
    becomes(driver, DeviceSignal(SHUT))
    clock.now_s += 5.1
    fault_with(driver, 'is its program running?')
    plc('put', 'Quiet', False)
    becomes(driver, DeviceSignal(ALARM), 'fire')


def test_lifts_conveyors_and_buttons_work_with_words_and_numbers(plc, connect):
    driver = connect({'namespace': None}, **json.loads(json.dumps({
        'doors': {'belt': {'ask': at('BeltRequest'), 'open': at('BeltState', equals=2)},
                  'lift': {'ask': {'ground': at('Call0'), 'upper': at('Call1')},
                           'open': {'ground': at('LiftWord', bit=0),
                                    'upper': at('LiftWord', bit=9)}}},
        'buttons': {'call': {'pressed': at('Button')}},
    }).replace('"s=', f'"nsu={NAMESPACE};s=')))
    plc('put', 'BeltState', 1)
    driver.ask('belt', OPEN)
    until(lambda: plc('get', 'BeltRequest') == 1)
    becomes(driver, DeviceSignal(SHUT), 'belt')
    plc('put', 'BeltState', 2)
    becomes(driver, DeviceSignal(OPEN), 'belt')
    for level, call, word in (('upper', 'Call1', 512), ('ground', 'Call0', 1)):
        driver.ask('lift', level)
        until(lambda call=call: plc('get', call))
        plc('put', 'LiftWord', word)
        becomes(driver, DeviceSignal(level), 'lift')
    assert plc('writes') == [['BeltRequest', 1], ['Call1', True], ['Call1', False],
                             ['Call0', True]]
    assert not read_signal(driver.look()['call'].opening)[1]
    for is_down in (True, False):  # both between two looks
        plc('put', 'Button', is_down)
        wait_for_a_poll(plc)
    assert read_signal(driver.look()['call'].opening)[1]


def test_a_wrong_node_faults_its_device_alone(plc, connect):
    mistakes = {'BadNodeIdUnknown': {'open': at('Typo')},
                'must be a Boolean or an integer, not str': {'open': at('Text')},
                'cannot be written': {'ask': at('Button')},
                'no namespace urn:typo, only http://opcfoundation.org/UA/, ': {
                    'ask': {'node': 'nsu=urn:typo;i=1'}}}
    driver = connect(doors={'gate': GATE, **{
        fault: {'ask': at('Call0'), 'open': at('Button'), **mistake}
        for fault, mistake in mistakes.items()}})
    for fault in mistakes:
        driver.ask(fault, OPEN)
        fault_with(driver, fault, name=fault)
    open_gate(plc, driver)


def test_each_side_is_told_whom_to_trust_and_no_restart_is_needed(tmp_path, plc, connect):
    trusted = tmp_path / 'plc.der'
    driver = connect({'server_cert_file': str(trusted)}, data_dir=tmp_path)
    driver.ask('gate', OPEN)
    fault = fault_with(driver, 'the certificate of the OPC UA server is not trusted')
    offered, = tmp_path.glob('opcua/untrusted_*')
    assert offered.read_bytes() == plc.certificate.read_bytes()
    assert f'{thumbprint(offered.read_bytes())}, copy {offered} to {trusted}' in fault
    own = own_identity(tmp_path / 'opcua').path
    shutil.copy(own, trusted)
    fault_with(driver, 'has neither it nor its issuer')
    shutil.copy(offered, trusted)
    assert f'add {own} ' in fault_with(driver, 'does not trust this node yet')
    assert plc('writes') == [] and own.with_suffix('.key').stat().st_mode & 0o077 == 0
    shutil.copy(own, plc.trusted / 'new.der')
    open_gate(plc, driver)


@pytest.mark.parametrize('settings, fault', [
    ({'user': 'nobody'}, 'rejects the user nobody (BadUserAccessDenied)'),
    ({'user': None, 'password_file': None}, 'check user and password_file'),
    ({'security': 'sign'}, 'it offers encrypt (Basic256Sha256), none (None)')])
def test_a_rejected_session_says_what_to_change(connect, settings, fault):
    fault_with(connect(settings), fault)


@pytest.mark.parametrize('error', [AssertionError, ConnectionError])
def test_a_handshake_that_ends_without_a_status_points_to_the_trust_list(
        connect, monkeypatch, error):
    """What asyncua raises if a server, such as node-opcua's, rejects the secure channel itself."""
    async def fail(_):
        raise error
    monkeypatch.setattr('asyncua.Client.connect', fail)
    assert 'client.der' in fault_with(connect(), 'probably does not trust this node yet')


def test_a_server_without_security_needs_no_certificates(plc, connect):
    open_gate(plc, connect({'security': 'none', 'server_cert_file': None}, data_dir=''))


def test_files_that_cannot_be_used_stop_the_start(plc, connect, data_dir):
    own, key = data_dir / 'opcua/client.der', data_dir / 'opcua/client.key'
    for cert_file, key_file, error in ((key, key, 'the client certificate'),
                                       (own, own, 'the client key'),
                                       (plc.certificate, key, 'must be the RSA key of')):
        with pytest.raises(ConfigError, match=error):
            connect({'cert_file': str(cert_file), 'key_file': str(key_file)})
    with pytest.raises(ConfigError, match='set the parameter data_dir'):
        connect(data_dir='')
    becomes(connect({'cert_file': str(own), 'key_file': str(key)}, data_dir=''),
            DeviceSignal(SHUT))


def certificate(key, issuer_key, days=1, is_ca=False):
    name, now = x509.Name.from_rfc4514_string('CN=plant'), datetime.now(timezone.utc)
    return x509.CertificateBuilder(
        name, name, key.public_key(), 1, now - timedelta(9), now + timedelta(days),
    ).add_extension(x509.BasicConstraints(is_ca, None), True).add_extension(
        x509.SubjectAlternativeName([x509.IPAddress(ip_address('10.0.0.9'))]), False,
    ).sign(issuer_key, hashes.SHA256())


def test_an_authority_vouches_only_for_its_valid_certificates_of_that_host(tmp_path):
    plant, server = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))

    def why(offered, trusted, host='10.0.0.9'):
        (tmp_path / 'trusted').write_bytes(trusted.public_bytes(serialization.Encoding.PEM))
        return distrust(offered, host, tmp_path / 'trusted')
    authority, issued = certificate(plant, plant, is_ca=True), certificate(server, plant)
    expired = certificate(server, plant, days=-1)
    assert why(issued, authority) == why(expired, expired, 'any') == ''
    assert 'not issued for 10.0.0.8' in why(issued, authority, '10.0.0.8')
    assert 'expired' in why(expired, authority)
    assert 'neither' in why(certificate(server, server), authority)
    assert 'neither' in why(issued, certificate(plant, plant))


@pytest.mark.parametrize('server, gate, error', [
    ({'url': '10.0.0.9'}, {}, 'url must be'), ({'url': 'opc.tcp://a:b@plc'}, {}, 'url must be'),
    ({'url': 'opc.tcp://plc:port'}, {}, 'url must be'),
    ({'security': 'tls'}, {}, 'encrypt, sign or none'),
    ({'security': 'encrypt'}, {}, 'needs server_cert_file'),
    ({'server_cert_file': 'plc.der'}, {}, 'not used with'),
    ({'user': USER}, {}, 'set together'), ({'heartbeat': {'coil': 1}}, {}, 'heartbeat is'),
    ({}, {'open': {'node': '"DB"."Open"'}}, 'gate: open: .* is not a node ID'),
    ({}, {'open': at('Word', bit=64)}, 'gate: open is'),
    ({}, {'ask': at('Word', bit=1)}, 'only a whole variable')])
def test_a_wrong_table_is_rejected_by_name(tmp_path, server, gate, error):
    with pytest.raises(ConfigError, match=error):
        table_of(tmp_path, opcua={'url': 'opc.tcp://plc', 'security': 'none', **server},
                 doors={'gate': {**GATE, **gate}})


def test_without_the_library_the_error_says_what_to_install(tmp_path, monkeypatch):
    monkeypatch.setitem(sys.modules, 'asyncua', None)
    for name in ('driver', 'sessions'):
        monkeypatch.delitem(sys.modules, f'robot_swarm_orch.devices.opcua_{name}')
    monkeypatch.delattr('robot_swarm_orch.devices.opcua_driver')
    with pytest.raises(ConfigError, match='pip install "asyncua>=.*"pyopenssl>23.2.0"'):
        link_of(table_of(tmp_path, opcua={'url': 'opc.tcp://127.0.0.1', 'security': 'none'},
                         doors={'gate': GATE}))
