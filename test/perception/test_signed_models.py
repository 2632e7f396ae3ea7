# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot loads only models that somebody it knows has signed; OpenSSH agrees on who did."""

import shutil
import subprocess

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.file_signatures import (
    last_good, NAMESPACE, read_keys, sign, Unsigned, verify)

pytest.importorskip('cryptography', reason='cryptography is not installed')
KEYGEN = shutil.which('ssh-keygen')
pytestmark = pytest.mark.skipif(KEYGEN is None, reason='OpenSSH is not installed')


def key(folder, name='key'):
    """Make a key pair; return its private file."""
    subprocess.run([KEYGEN, '-q', '-t', 'ed25519', '-N', '', '-C', 'me', '-f', folder / name],
                   check=True)
    return folder / name


@pytest.fixture
def model(tmp_path):
    """Return a file to sign."""
    path = tmp_path / 'lane.onnx'
    path.write_bytes(b'weights' * 1000)
    return path


def test_openssh_accepts_our_signatures_and_we_accept_its(tmp_path, model):
    private = key(tmp_path)
    keys = read_keys(f'{private}.pub')
    sign(model, private)
    signers = tmp_path / 'signers'
    signers.write_text('me ' + (tmp_path / 'key.pub').read_text())
    assert read_keys(signers) == keys
    with open(model, 'rb') as content:
        subprocess.run([KEYGEN, '-Y', 'verify', '-f', signers, '-I', 'me', '-n', NAMESPACE, '-s',
                        f'{model}.sig'], stdin=content, check=True, stdout=subprocess.DEVNULL)
    (tmp_path / 'lane.onnx.sig').unlink()
    subprocess.run([KEYGEN, '-q', '-Y', 'sign', '-n', NAMESPACE, '-f', private, model],
                   check=True, stderr=subprocess.DEVNULL)
    verify(model, keys)


def test_what_was_changed_or_signed_by_others_does_not_count(tmp_path, model):
    ours, theirs = key(tmp_path), key(tmp_path, 'other')
    keys = read_keys(f'{ours}.pub')
    with pytest.raises(Unsigned, match='cannot be checked'):
        verify(model, keys)
    sign(model, theirs)
    with pytest.raises(Unsigned, match='not allowed'):
        verify(model, keys)
    sign(model, ours)
    model.write_bytes(b'other weights')
    with pytest.raises(Unsigned, match='changed after'):
        verify(model, keys)
    (tmp_path / 'lane.onnx.sig').write_text('no signature')
    with pytest.raises(Unsigned, match='is rejected'):
        verify(model, keys)


def test_a_robot_keeps_the_last_model_that_was_signed(tmp_path, model):
    private, kept = key(tmp_path), tmp_path / 'data' / 'camera.onnx'
    keys = read_keys(f'{private}.pub')
    with pytest.raises(Unsigned):
        last_good(model, keys, kept)
    sign(model, private)
    assert last_good(model, keys, kept) == (model, '')
    good = model.read_bytes()
    model.write_bytes(b'from nowhere')
    used, trouble = last_good(model, keys, kept)
    assert used.read_bytes() == good and 'last signed version' in trouble


def test_models_are_signed_and_checked_by_command(tmp_path, model, capsys):
    private = key(tmp_path)
    assert main(['model', 'sign', str(model), '--key', str(private)]) == 0
    assert main(['model', 'verify', str(model), '--signers', f'{private}.pub']) == 0
    model.write_bytes(b'')
    assert main(['model', 'verify', str(model), '--signers', f'{private}.pub']) == 2
    assert 'changed after' in capsys.readouterr().err


@pytest.mark.parametrize('text', ['', 'ssh-rsa AAAA me', 'ssh-ed25519 !!', 'ssh-ed25519'])
def test_a_file_without_such_keys_is_refused(tmp_path, text):
    (tmp_path / 'keys').write_text(text)
    with pytest.raises(ConfigError, match='keys'):
        read_keys(tmp_path / 'keys')
