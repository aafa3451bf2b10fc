"""Starts members and clients for a check, and stops them. A check runs in the root of a built checkout, keeps its files in a
temporary folder, and prints one line: `right: …` or `wrong: …`. With VERBOSE=1 it also prints its steps.
"""

import base64
import logging
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.parse

from kazoo.client import KazooClient

logging.disable(logging.CRITICAL)
VERBOSE = os.environ.get('VERBOSE') == '1'


class Wrong(Exception):
    """The product failed the check."""


class SetupFailed(Exception):
    """The check could not be set up, so it proves nothing about the product."""


folder = None
groups = []
clients = []


def note(*words):
    if VERBOSE:
        print(*words, file=sys.stderr, flush=True)


def begin(command, env=None):
    """Starts a program in its own process group, so that its children end with it."""
    clean = {name: value for name, value in os.environ.items() if not name.startswith(('ZOODECK_', 'npm_', 'NODE_OPTIONS'))}
    # npm and Next keep their files in the temporary folder and do not contact a registry.
    clean |= {'HOME': folder, 'TMPDIR': folder, 'CI': 'true', 'NEXT_TELEMETRY_DISABLED': '1', 'NO_UPDATE_NOTIFIER': '1'}
    out = open(os.path.join(folder, f'output-{len(groups)}.log'), 'wb')
    process = subprocess.Popen(
        command, env=clean | (env or {}), stdin=subprocess.DEVNULL, stdout=out, stderr=out, start_new_session=True
    )
    process.log = out.name
    groups.append(process)
    return process


def end(process, patience=15):
    """Ends a program and its children, and waits until all are gone."""
    for kind, wait in ((signal.SIGTERM, patience), (signal.SIGKILL, 5)):
        until = time.time() + wait
        while time.time() < until:
            try:
                os.killpg(process.pid, kind if kind is not None else 0)
            except ProcessLookupError:
                process.poll()
                return
            kind = None
            process.poll()
            time.sleep(0.05)


def is_free(port):
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(('127.0.0.1', port))
        except OSError:
            return False
    return True


def log_end(process):
    with open(process.log, errors='replace') as log:
        return ' '.join(log.read().split())[-300:]


def member(port, *lines):
    """Starts one standalone member and returns its address."""
    if not is_free(port):
        raise SetupFailed(f'port {port} is taken')
    home = os.path.join(folder, f'member-{port}')
    os.makedirs(home)
    config = os.path.join(home, 'zoo.cfg')
    with open(config, 'w') as file:
        file.write(
            f'tickTime=2000\ndataDir={home}/data\nclientPort={port}\nclientPortAddress=127.0.0.1\nmaxClientCnxns=0\n'
            'admin.enableServer=false\n4lw.commands.whitelist=*\nextendedTypesEnabled=true\n'
            + ''.join(f'{line}\n' for line in lines)
        )
    process = begin(['server/bin/zkServer', 'start-foreground', config])
    until = time.time() + 40
    while time.time() < until and process.poll() is None:
        try:
            with socket.create_connection(('127.0.0.1', port), 2) as link:
                link.sendall(b'ruok')
                if link.recv(4) == b'imok':
                    return f'127.0.0.1:{port}'
        except OSError:
            pass
        time.sleep(0.1)
    raise SetupFailed(f'the member does not start: {log_end(process)}')


def zk(address, **options):
    client = KazooClient(address, timeout=30, **options)
    client.start(timeout=30)
    clients.append(client)
    return client


def fill(client, parent, count, value=b'0', **options):
    """Creates children in transactions, or one by one where a transaction would be too large."""
    client.ensure_path(parent)
    step = max(1, min(500, 400_000 // (len(value) + 100)))
    for first in range(0, count, step):
        batch = client.transaction()
        for number in range(first, min(first + step, count)):
            batch.create(f'{parent}/n{number:05d}', value, **options)
        bad = [one for one in batch.commit() if isinstance(one, Exception)]
        if bad:
            raise SetupFailed(f'the member refuses to create znodes: {bad[0]!r}')


def quote(path):
    return urllib.parse.quote(path, safe='')


def b64(value):
    return base64.b64encode(value).decode()


def main(check, seconds=110):
    """Runs a check, stops everything that it started, and prints the result."""
    global folder

    def late(*_):
        raise Wrong(f'the check did not end within {seconds} s')

    def asked(*_):
        raise SystemExit(1)

    signal.signal(signal.SIGALRM, late)
    for kind in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
        signal.signal(kind, asked)
    signal.alarm(seconds)
    folder = tempfile.mkdtemp(prefix='console-check-')
    code = 1
    began = time.time()
    try:
        if not os.path.exists('server/bin/zkServer') or not os.path.isdir('dist'):
            raise SetupFailed('run this check in the root of a built checkout')
        line = f'right: {check()}'
        code = 0
    except Wrong as fault:
        line = f'wrong: {fault}'
    except SetupFailed as fault:
        line = f'wrong: the setup failed: {fault}'
    except SystemExit:
        line = 'wrong: the check was stopped'
    except Exception as fault:  # The check expected another answer.
        if VERBOSE:
            import traceback

            traceback.print_exc()
        line = f'wrong: the check raised {type(fault).__name__}: {" ".join(str(fault).split())[:200]}'
    signal.alarm(0)
    for kind in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
        signal.signal(kind, signal.SIG_IGN)
    for process in reversed(groups):
        end(process, 5)
    shutil.rmtree(folder, ignore_errors=True)
    note(f'{time.time() - began:.0f} s')
    print(line, flush=True)
    os._exit(code)
