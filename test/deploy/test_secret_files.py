# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every reader of secrets accepts a Kubernetes Secret under `fsGroup`, and nothing more open."""

import os

import pytest

pytest.importorskip('fastapi', reason='fastapi is not installed')
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.gateway.middleware.keys import add_to_set, load_keys, make_key  # noqa: E402
from robot_swarm_orch.gateway.webhooks.receivers import load_receivers  # noqa: E402
from robot_swarm_orch.network.security.keys import check_private  # noqa: E402

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason='only root can change owners of files')

FLEET = 10001


@pytest.fixture(params=['fleet key', 'token keys', 'webhooks'])
def secret(request, tmp_path):
    """Return a file, and a function that reads it through a link, as the kubelet mounts it."""
    path, link = tmp_path / 'content', tmp_path / 'link'
    link.symlink_to(path)
    if request.param == 'token keys':
        pytest.importorskip('jwt', reason='the packages of the gateway are not installed')
        add_to_set(path, make_key('wms', 'HS256'))
        return path, lambda: load_keys(str(link))
    path.write_text(f'wms: {{url: "http://127.0.0.1:9/", secret: whsec_{"A" * 44}}}')
    if request.param == 'webhooks':
        return path, lambda: load_receivers(str(link))
    return path, lambda: check_private(link)


def test_only_root_can_share_a_secret_with_a_group_and_only_for_reading(secret):
    path, read = secret

    def is_accepted(owner, group, mode):
        os.chown(path, owner, group)
        path.chmod(mode)
        try:
            read()
        except ConfigError as error:
            assert 'chmod 600' in str(error)
            return False
        return True
    good = [(0, FLEET, 0o440), (0, FLEET, 0o640), (FLEET, FLEET, 0o600)]
    bad = [(0, FLEET, 0o644), (0, FLEET, 0o660), (0, 0, 0o640), (FLEET, FLEET, 0o640)]
    assert [case for case in good + bad if is_accepted(*case)] == good
