# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Write bytecode for the packages of the environment that runs this file: `bytecode.py demo|full`.

pip would compile every file on one core, the packages' own test suites included. For the demo this
compiles only the modules that it imports, which its processes would otherwise all do at once,
and the Numba functions of its simulation node.
"""

import compileall
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from importlib import import_module
from pathlib import Path
import sys
import sysconfig
from typing import Any, Iterable

DEMO_MODULES = ('scipy.sparse.csgraph', 'scipy.spatial', 'scipy.optimize', 'cv2', 'psutil',
                'msgpack', 'rclpy.node', 'numba', 'numba.np.arraymath', 'numba.np.linalg',
                'fastapi', 'uvicorn', 'websockets.server', 'jwt', 'matplotlib.figure')


def compile_file(path: Path) -> None:
    """Compile a file unless that is done. Like pip, ignore files that are not valid Python."""
    compileall.compile_file(path, quiet=2)


def compile_kernels() -> None:
    """Fill Numba's cache with the lidar and the bodies of the simulation node."""
    root = Path(__file__).resolve().parents[1]
    sys.path.insert(0, str(root))
    from robot_swarm_orch.sim.kernels import load_kernels
    from robot_swarm_orch.site import load_site
    load_kernels(load_site(root / 'config' / 'site.yaml'), 2)


def count(results: Iterable[Any], total: int) -> None:
    """Consume the results and print the progress."""
    for done, _ in enumerate(results, 1):
        if done % max(1, total // 100) == 0:
            print(f'{done}/{total}')


def main(package_set: str) -> None:
    """Compile what a package set needs."""
    sys.dont_write_bytecode = False
    if package_set == 'demo':
        count(map(import_module, DEMO_MODULES), len(DEMO_MODULES))
        with suppress(Exception):  # in an edited checkout; the command itself will report it
            compile_kernels()
        return
    folder = Path(sysconfig.get_path('purelib'))
    files = [path for path in folder.rglob('*.py')
             if 'tests' not in path.relative_to(folder).parts]
    with ProcessPoolExecutor() as pool:
        count(pool.map(compile_file, files, chunksize=32), len(files))


if __name__ == '__main__':
    main(sys.argv[1])
