# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gazebo's real window on a virtual screen. It needs `gz` with its GUI, Xvfb and xdotool."""

import os
from pathlib import Path
import signal
import struct
import subprocess
import tempfile
import time

import cv2
import numpy as np
from robot_swarm_orch.sim.gazebo.engine import gazebo_environment
from scipy.spatial.transform import Rotation

WIDTH, HEIGHT = 1600, 860
_PATIENCE_S = 180.0


class Window:
    """A window that is attached to the server in this process's partition."""

    def __enter__(self):
        self._folder = tempfile.TemporaryDirectory()
        self._screen = subprocess.Popen(
            ['Xvfb', '-displayfd', '1', '-screen', '0', f'{WIDTH}x{HEIGHT}x24', '-nocursor',
             '-fbdir', self._folder.name], stdout=subprocess.PIPE, text=True)
        self._env = {**os.environ, **gazebo_environment(), 'HOME': self._folder.name,
                     'DISPLAY': ':' + self._screen.stdout.readline().strip()}
        self._gui = subprocess.Popen(['gz', 'sim', '-g'], env=self._env, start_new_session=True)
        return self

    def __exit__(self, *_):
        os.killpg(self._gui.pid, signal.SIGKILL)
        self._gui.wait()
        self._screen.terminate()
        self._screen.communicate()
        self._folder.cleanup()

    def run(self, *command):
        subprocess.run(command, env=self._env, check=True, timeout=_PATIENCE_S,
                       stdout=subprocess.DEVNULL)

    def fill_screen(self):
        self.run('xdotool', 'search', '--sync', '--onlyvisible', '--name', '^Gazebo',
                 'windowmove', '0', '0', 'windowsize', str(WIDTH), str(HEIGHT))

    def look(self, eye, target):
        """Move the camera to a point, and aim it at another."""
        dx, dy, dz = np.subtract(target, eye)
        turn = Rotation.from_euler('xyz', (0, np.arctan2(-dz, np.hypot(dx, dy)),
                                           np.arctan2(dy, dx))).as_quat()
        position, orientation = (', '.join(f'{key}: {value}' for key, value in zip('xyzw', part))
                                 for part in (eye, turn))
        self.run('gz', 'service', '-s', '/gui/move_to/pose', '--reqtype', 'gz.msgs.GUICamera',
                 '--reptype', 'gz.msgs.Boolean', '--timeout', '60000', '--req',
                 f'pose: {{position: {{{position}}}, orientation: {{{orientation}}}}}')

    def pixels(self):
        """Return the screen, from Xvfb's file in the XWD format."""
        data = (Path(self._folder.name) / 'Xvfb_screen0').read_bytes()
        header = struct.unpack_from('>25I', data)
        image = np.frombuffer(data, np.uint8, 4 * WIDTH * HEIGHT, header[0] + 12 * header[19])
        return image.reshape(HEIGHT, WIDTH, 4)[..., :3]

    def save(self, path, steady_s=10.0):
        """Save the window once it has shown the same detailed scene for some time."""
        deadline, before, since = time.monotonic() + _PATIENCE_S, None, 0.0
        while time.monotonic() < deadline:
            image = self.pixels()
            scene = image[150:-150, 100:-500]
            if not np.array_equal(scene, before) or len(np.unique(scene)) < 150:
                before, since = scene, time.monotonic()
            elif time.monotonic() > since + steady_s:
                cv2.imwrite(str(path), image, [cv2.IMWRITE_JPEG_QUALITY, 88])
                return
            time.sleep(0.5)
        cv2.imwrite(str(path), image)
        raise TimeoutError(f'the window shows no steady scene: see {path}')
