# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A fleet that `swarm init` and its installers have set up, on machines made of namespaces.

    with InstalledSite(tmp_path) as site:
        site.start()
        site.enrol('r001')
        site.machines['c2'].run('swarm order dock_1')

Each machine has its own network, /etc, /opt, /run, /usr/local and /var, so no path is rewritten.
The rig stands in for systemd: it runs the enabled units with their own command, environment and
user, but without their sandbox, and restarts nothing. It needs root.
"""

from contextlib import ExitStack, suppress
import os
from pathlib import Path
import shlex
import shutil
import signal
import ssl
import subprocess
import sys

from control_plane import until
import httpx
import pytest
from robot_swarm_orch.evaluation.demo.namespaces import LINK, Network, why_not
import unit_files

ROOT = Path(__file__).resolve().parents[2]
PASSWORD = 'correct horse'
# No robot parks at the entrance, so one can be added there at any time.
SITE = (ROOT / 'examples/tutorial_site.yaml').read_text().replace(
    'name: warehouse', 'name: plant').replace('park_3: [parking', 'entrance: [station')
PARKED = {'r001': ('park_1', 0.0, -2.0, 1.5708), 'r002': ('park_2', 2.0, -2.0, 1.5708),
          'r003': ('entrance', -2.0, 2.0, 0.0)}
_BARE = {'PATH': '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', 'LANG': 'C.UTF-8'}
SEARCH_PATHS = ('AMENT_PREFIX_PATH', 'LD_LIBRARY_PATH', 'PATH', 'PYTHONPATH')
_MOUNTS = """
mount -t tmpfs -o mode=755 none /run
mount -t tmpfs none /dev/shm
for folder in /etc /opt /usr/local /var; do
  mkdir -p /run/upper$folder /run/work$folder
  mount -t overlay -o lowerdir=$folder,upperdir=/run/upper$folder,workdir=/run/work$folder \
    overlay $folder
done
"""


class Machine:
    """A machine with the software installed. `root` is its `/` as the test sees it."""

    def __init__(self, host, logs):
        self.host, self.logs, self.processes = host, logs, {}
        logs.mkdir(parents=True)
        self._holder = subprocess.Popen(
            host.command(['unshare', '--mount', 'sh', '-ec', f'{_MOUNTS}echo ready; exec cat']),
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        if not self._holder.stdout.readline():
            pytest.skip(f'no overlay mounts in a namespace: {self._holder.communicate()[1]}')
        self.root = Path(f'/proc/{self._holder.pid}/root')
        self.wipe()  # the overlay hides what the host has there
        (self.root / 'opt/fleet').mkdir(exist_ok=True)
        (self.root / 'opt/fleet/setup.bash').write_text(''.join(
            f'export {name}={shlex.quote(os.environ.get(name, ""))}\n' for name in SEARCH_PATHS))

    def _inside(self, command, user):
        return ['nsenter', f'--target={self._holder.pid}', '--mount', '--net', 'setpriv',
                f'--reuid={user}', '--regid=nogroup' if user == 'nobody' else f'--regid={user}',
                '--clear-groups', '--pdeathsig=KILL', *command]

    def run(self, script, status=0, user='root'):
        """Run a shell command in a bare environment, as sudo does; return all its output."""
        done = subprocess.run(
            self._inside(['bash', '-ec', script], user), env={**_BARE, 'HOME': '/dev/shm'},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            timeout=240.0, check=False)
        print(f'{self.logs.name}$ {script}\n{done.stdout}', flush=True)  # shown if a test fails
        assert status in (None, done.returncode), f'{script}: {done.stdout}'
        return done.stdout

    def install(self, folder, options='', status=0):
        """Copy a machine's folder here, run its installer, and delete the copy."""
        copy = shutil.copytree(folder, self.root / 'run/copy')
        try:
            return self.run(f'sh /run/copy/install.sh {options}', status)
        finally:
            shutil.rmtree(copy)

    def enabled(self):
        """Return the services that start at boot."""
        return sorted(link.name for link in self.root.glob(
            'etc/systemd/system/multi-user.target.wants/swarm-*'))

    def start(self, *names):
        """Start services, by default the enabled ones, and those that they want."""
        for name in names or self.enabled():
            if name in self.processes and self.processes[name].poll() is None:
                continue
            unit = self.root / 'etc/systemd/system' / name
            user, = unit_files.values(unit, 'User') or ['root']
            environment = dict(word.split('=', 1) for word in unit_files.values(
                unit, 'Environment'))
            for path in unit_files.values(unit, 'EnvironmentFile'):
                environment.update(unit_files.variables(self.root / path.lstrip('/')))
            if prepare := unit_files.values(unit, 'ExecStartPre'):
                self.run(shlex.join(prepare).removeprefix('+'))
            self.spawn(name, unit_files.command(unit, environment), environment, user)
            for wanted in unit_files.values(unit, 'Wants'):
                if wanted.startswith('swarm-'):
                    self.start(wanted)

    def spawn(self, name, command, environment, user):
        """Start a process, with its output in `logs`."""
        with open(self.logs / f'{name}.log', 'ab') as log:
            self.processes[name] = subprocess.Popen(
                self._inside(command, user), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**_BARE, 'HOME': '/var/lib/fleet', 'USER': user, **environment},
                start_new_session=True)

    def stop(self, *names):
        """Stop processes, by default all; return their exit codes."""
        stopped = {name: self.processes.pop(name) for name in names or list(self.processes)}
        for process in stopped.values():
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGTERM)
        for process in stopped.values():
            with suppress(subprocess.TimeoutExpired):
                process.wait(30.0)
            process.kill()
        return {name: process.wait() for name, process in stopped.items()}

    def cut_power(self):
        """Kill all processes at once."""
        for process in self.processes.values():
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        while self.processes:
            self.processes.popitem()[1].wait()

    def log(self):
        """Return what all services have written."""
        return ''.join(path.read_text() for path in sorted(self.logs.glob('*.log')))

    def wipe(self):
        """Stop everything, and lose the fleet's settings and data."""
        self.stop()
        self.run('rm -rf /etc/fleet /var/lib/fleet')

    def close(self):
        self.stop()
        self._holder.communicate()


class InstalledSite(ExitStack):
    """SITE with mock Nav2 robots. `options`: more of them for `swarm init`."""

    site_text, machine_type = SITE, Machine

    def __init__(self, folder, servers=3, robots=('r001', 'r002'), options=()):
        super().__init__()
        self.folder, self.fleet, self.machines = folder, folder / 'fleet', {}
        self.servers = [f'c{number + 1}' for number in range(servers)]
        self._robots, self._options = robots, options

    def __enter__(self):
        """Make the machines and install them; nothing runs yet."""
        if reason := 'not root' if os.geteuid() else why_not():
            pytest.skip(f'no network namespaces: {reason}')
        if not shutil.which('systemd-sysusers'):
            pytest.skip('systemd is not installed: apt install systemd')
        try:
            self.network = self.enter_context(Network((), apart=True))
            for name in (*self.servers, *self._robots):
                self.add_machine(name)
            self.url = f'https://{self.network.addresses["c1"]}:8443'
            (self.folder / 'plant.yaml').write_text(self.site_text)
            self.init('plant.yaml', '--domain', '21', '--servers',
                      *map(self.network.addresses.get, self.servers), '--robots', *self._robots,
                      '--params', f'robots={ROOT}/examples/nav2_robot.yaml',
                      '--remap', 'pose:=amcl_pose', *self._options)
            self.install()
        except BaseException:
            self.close()
            raise
        return self

    def add_machine(self, name):
        """Connect another machine."""
        self.network.join(name)
        self.network.hosts[name].ip(f'route add default dev {LINK}')
        self.machines[name] = self.machine_type(self.network.hosts[name],
                                                self.folder / 'logs' / name)
        self.callback(self.machines[name].close)

    def init(self, *words):
        """Run `swarm init`."""
        subprocess.run([sys.executable, '-m', 'robot_swarm_orch.cli', 'init', *words],
                       cwd=self.folder, input=PASSWORD, text=True, check=True)

    def install(self, *names):
        """Install the folders of some machines, by default of all."""
        for name in names or self.machines:
            self.machines[name].install(self.fleet / 'machines' / name)

    def skip_unless_readable(self):
        """Skip the test if the services could not run."""
        if denied := self.machines['c1'].run(
                f'ls -L "{sys.executable}" "{ROOT}" > /dev/null', None, 'fleet'):
            pytest.skip(f'the service user cannot read this checkout or Python: {denied}')

    def start(self, *names):
        """Start the units of some machines, by default of all, and the drivers of robots."""
        self.skip_unless_readable()
        for name in names or self.machines:
            machine = self.machines[name]
            machine.start()
            if name in PARKED and 'base' not in machine.processes:
                _, x, y, yaw = PARKED[name]
                machine.spawn('base', [
                    'bash', '-c', f'source "$ROS_SETUP"; exec python3 "$0" --ros-args '
                    f'-r __ns:=/{name} -p x:={x} -p y:={y} -p yaw:={yaw}',
                    ROOT / 'examples/nav2_shaped_robot.py'],
                    unit_files.variables(machine.root / 'etc/fleet/fleet.env'), 'fleet')

    def until(self, condition, what):
        """Wait for a condition; fail with its log if a process fails."""
        def checked():
            for machine in self.machines.values():
                for name, process in machine.processes.items():
                    assert not process.poll(), (machine.logs / f'{name}.log').read_text()
            with suppress(httpx.TransportError):
                return condition()
        return until(checked, what)

    def enrol(self, robot):
        """Enroll a robot where it has started."""
        self.until(lambda: ': done' in self.machines['c1'].run(
            f'swarm enrol {robot} {PARKED[robot][0]} --timeout 15', None), f'{robot} is enrolled')

    def http(self, method, path, **options):
        """Send a request to the gateway from another host, trusting only the fleet's CA."""
        with self.network.floor.inside():
            return httpx.request(
                method, self.url + path, trust_env=False, timeout=30.0, **options,
                verify=ssl.create_default_context(cafile=self.fleet / 'ca.crt'))
