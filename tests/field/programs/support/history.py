"""Members, a console with a recorder, and users with roles. Everything listens on 127.0.0.1, ports 28600 to 28699."""

import base64
import gzip
import http.client
import json
import os
import re
import socket
import time
import urllib.parse

from kazoo.exceptions import NoNodeError

import support
from support import SetupFailed

PERMISSIONS = 'READ WRITE CREATE DELETE ADMIN'.split()


def until(what, seconds, look, every=0.2):
    end = time.time() + seconds
    while not (found := look()):
        if time.time() > end:
            raise SetupFailed(f'{what}: not within {seconds} s')
        time.sleep(every)
    return found


def timestamp():
    """Now in ms, with a pause on both sides, so that no change has the same ms."""
    time.sleep(0.004)
    now = int(time.time() * 1000)
    time.sleep(0.004)
    return now


def word(port, text):
    try:
        with socket.create_connection(('127.0.0.1', port), 3) as link:
            link.sendall(text.encode())
            return b''.join(iter(lambda: link.recv(65536), b'')).decode()
    except OSError:
        return ''


def clock_off(seconds):
    """The environment of a Node program whose clock is `seconds` ahead."""
    return (
        {
            'NODE_OPTIONS': f'--require "{os.path.join(os.path.dirname(__file__), "shifted-clock.cjs")}"',
            'CLOCK_AHEAD_MS': str(seconds * 1000),
        }
        if seconds
        else {}
    )


class Ensemble:
    """Members with a leader, which a recorder can follow: one is enough. `ahead` has the seconds by which each one's clock is ahead."""

    def __init__(self, count=1, ahead=(), first=28600, lines=()):
        self.ports = [first + n for n in range(count)]
        self.address = ','.join(f'127.0.0.1:{port}' for port in self.ports)
        self.quorum = [f'127.0.0.1:{port + 10}' for port in self.ports]
        self.ahead, self.processes = [*ahead, *[0] * count], {}
        for n, port in enumerate(self.ports):
            if not support.is_free(port):
                raise SetupFailed(f'port {port} is taken')
            home = os.path.join(support.folder, f'member-{port}')
            os.makedirs(home)
            with open(f'{home}/myid', 'w') as file:
                file.write(f'{n + 1}\n')
            servers = [f'server.{m + 1}=127.0.0.1:{other + 10}:{other + 20}' for m, other in enumerate(self.ports)]
            with open(f'{home}/zoo.cfg', 'w') as file:
                file.write(
                    '\n'.join(
                        [
                            'tickTime=2000',
                            'initLimit=20',
                            'syncLimit=10',
                            f'dataDir={home}',
                            f'clientPort={port}',
                            'clientPortAddress=127.0.0.1',
                            'maxClientCnxns=0',
                            'admin.enableServer=false',
                            '4lw.commands.whitelist=*',
                            'extendedTypesEnabled=true',
                            'forceSync=no',
                            'standaloneEnabled=false',
                            *servers,
                            *lines,
                            '',
                        ]
                    )
                )
            self.start(n)
        self.wait()

    def start(self, n):
        config = os.path.join(support.folder, f'member-{self.ports[n]}', 'zoo.cfg')
        env = {'SERVER_JVMFLAGS': '-Dznode.container.checkIntervalMs=1000', **clock_off(self.ahead[n])}
        self.processes[n] = support.begin(['server/bin/zkServer', 'start-foreground', config], env)

    def modes(self):
        return {n: (re.findall(r'Mode: (\w+)', word(self.ports[n], 'srvr')) or [None])[0] for n in self.processes}

    def wait(self):
        """Returns the leader's number."""
        modes = until(
            'the members serve',
            90,
            lambda: (found := self.modes()) and all(found.values()) and 'leader' in found.values() and found,
        )
        return next(n for n, mode in modes.items() if mode == 'leader')

    def cluster(self, name='main', chroot='', **history):
        """Its entry in the console's configuration."""
        return {'id': name, 'connect': self.address + chroot, 'history': {'recorder': True, 'quorum': self.quorum, **history}}


class Answer(dict):
    """The JSON of an answer, with `status` and the bytes in `raw`."""

    def __init__(self, status, raw):
        self.status, self.raw = status, raw
        try:
            parsed = json.loads(raw)
        except ValueError:
            parsed = None
        super().__init__(parsed if isinstance(parsed, dict) else {})

    @property
    def code(self):
        return (self.get('error') or {}).get('code')

    def has(self, text):
        """Whether it contains a text: plain, in base64 or compressed."""
        raw = gzip.decompress(self.raw) if self.raw[:2] == b'\x1f\x8b' else self.raw
        coded = [base64.b64encode(b'\0' * shift + text.encode()).rstrip(b'=')[(0, 2, 3)[shift] : -1] for shift in range(3)]
        return any(one in raw for one in [text.encode(), *coded])

    def __str__(self):
        return f'{self.status} {" ".join(self.raw[:240].decode(errors="replace").split())}'


def person(name, *groups):
    """The headers with which a proxy names the user."""
    return {'x-forwarded-user': name, 'x-forwarded-groups': ','.join(groups)}


ADMIN = person('root', 'sre')


def with_roles(*roles, **more):
    """Settings of a console behind a proxy. ADMIN may do everything."""
    return {
        'trustedProxies': ['127.0.0.1'],
        'login': {'proxy': {'userHeader': 'x-forwarded-user', 'groupsHeader': 'x-forwarded-groups'}},
        'roles': [{'name': 'operators', 'who': ['group:sre'], 'can': ['all']}, *roles],
        **more,
    }


class Console:
    def __init__(self, clusters, port=28690, env=None, data=None, wait=True, **settings):
        self.port, self.env, self.first = port, env, clusters[0]['id']
        self.data = data or os.path.join(support.folder, f'data-{port}')
        self.config = os.path.join(support.folder, f'zoodeck-{port}.yaml')
        self.settings = {'clusters': clusters, **settings}
        self.start(wait)

    def start(self, wait=True):
        if not support.is_free(self.port):
            raise SetupFailed(f'port {self.port} is taken')
        with open(self.config, 'w') as file:
            json.dump(self.settings, file)
        self.process = support.begin(
            ['node', 'lib/launch/start.mjs', '--config', self.config, '--port', str(self.port), '--data', self.data], self.env
        )
        if wait:
            until('the console answers', 120, self.answers, 0.05)

    def answers(self):
        if self.process.poll() is not None:
            raise SetupFailed(f'the console ended: {support.log_end(self.process)}')
        return self.ask('GET', '/health/ready', seconds=5).status == 200

    def level(self):
        """Waits until each recorder has caught up."""
        for cluster in self.settings['clusters']:
            if cluster.get('history', {}).get('recorder'):
                until(
                    'the recorder has caught up',
                    90,
                    lambda: (view := self.get('recorder', cluster=cluster['id'])).get('state') == 'level' and view.get('kept'),
                )
        time.sleep(0.3)
        return self

    def stop(self):
        support.end(self.process)

    def ask(self, method, route, body=None, who=ADMIN, cluster=None, seconds=60, **query):
        """A route with a leading slash is not below a cluster. The status is 0 if there is no response."""
        url = f'/api{route}' if route.startswith('/') else f'/api/clusters/{cluster or self.first}/{route}'
        url += '?' + urllib.parse.urlencode(query, quote_via=urllib.parse.quote) if query else ''
        kind = 'application/octet-stream' if route.startswith('uploads') else 'application/json'
        data = body if body is None or isinstance(body, bytes) else json.dumps(body, separators=(',', ':')).encode()
        link = http.client.HTTPConnection('127.0.0.1', self.port, timeout=seconds)
        try:
            link.connect()
            try:
                link.request(method, url, data, {'content-type': kind, 'accept': 'application/json, text/event-stream', **who})
            except (BrokenPipeError, ConnectionResetError):
                pass  # It may have answered before it had read all.
            answer = link.getresponse()
            return Answer(answer.status, answer.read())
        except (OSError, http.client.HTTPException) as error:
            return Answer(0, repr(error).encode())
        finally:
            link.close()

    def get(self, route, **more):
        return self.ask('GET', route, **more)

    def post(self, route, body=None, **more):
        return self.ask('POST', route, {} if body is None else body, **more)

    def ended(self, route, first, seconds=90, **more):
        """Waits for a job or a comparison, and returns its last state."""
        view, end = first, time.time() + seconds
        while view.status == 200 and view.get('state') in ('planning', 'running') and time.time() < end:
            time.sleep(0.1)
            view = self.get(f'{route}/{first["id"]}', **more)
        return view

    def plan(self, request, **more):
        return self.ended('jobs', self.post('jobs', request, **more), **more)

    def run(self, plan, without=None, **more):
        if plan.get('state') != 'planned':
            return plan
        body = {
            'confirm': plan['path'].rsplit('/', 1)[-1] or '/',
            'allowLockout': True,
            **({'without': without} if without else {}),
        }
        return self.ended('jobs', self.post(f'jobs/{plan["id"]}', body, **more), **more)

    def compare(self, left, right, rules=None, **more):
        """A side may be a path, or a path and a point in time."""

        def side(one):
            if isinstance(one, dict):
                return one
            path, at = (one, None) if isinstance(one, str) else one
            return {'kind': 'tree', 'cluster': more.get('cluster') or self.first, 'path': path, **({'at': at} if at else {})}

        return self.ended(
            'comparisons', self.post('comparisons', {'left': side(left), 'right': side(right), **(rules or {})}, **more), **more
        )

    def changes(self, **query):
        """All rows, the oldest first."""
        rows, page = [], {}
        while True:
            answer = self.get('changes', by='all', limit=200, **query, **page)
            if answer.status != 200:
                raise SetupFailed(f'the list of changes answers {answer}')
            rows += answer['changes']
            if not answer['more']:
                return rows[::-1]
            page = {'before': answer['next']}

    def has_recorded(self, client, cluster=None):
        """Waits until the history has every change so far."""
        path = client.create('/mark-', sequence=True)
        client.delete(path)
        until(
            'the history has the latest change',
            60,
            lambda: any(row['kind'] == 'delete' for row in self.changes(path=path, cluster=cluster)),
        )


def session(client):
    return hex(client.client_id[0] & (1 << 64) - 1)


def data_of(node):
    return None if node.get('data') is None else base64.b64decode(node['data'])


def acl_of(acl):
    """An ACL from kazoo or from the console, in one form."""
    if acl and isinstance(acl[0], dict):
        return sorted((one['scheme'], one['id'], sum(1 << PERMISSIONS.index(name) for name in one['permissions'])) for one in acl)
    return sorted((one.id.scheme, one.id.id, one.perms) for one in acl or [])


def value(client, path):
    """The value, or 'absent' if there is no znode."""
    client.sync('/')
    try:
        return client.get(path)[0]
    except NoNodeError:
        return 'absent'


def force_thinning(console, client):
    """A recorder thins its history after a minute or an hour, and at once when it holds many bytes. This saves the wait."""
    client.ensure_path('/filler')
    for n in range(12):
        client.set('/filler', bytes([n]) * 500_000)
    console.has_recorded(client)


def force_snapshot_sync(client):
    """Writes so many transactions that the leader sends a snapshot to a recorder that reconnects."""
    client.ensure_path('/filler')
    for _ in range(8):
        for one in [client.set_async('/filler', b'x' * 200) for _ in range(200)]:
            one.get()


def stay_within_minute(seconds):
    """Waits, if necessary, until the next `seconds` fall within one minute."""
    if time.time() % 60 > 60 - seconds:
        time.sleep(60 - time.time() % 60 + 0.1)


def marks(answer):
    """The flags and keywords of an answer, without values, ids, times and counts. Any warning appears among them."""
    skipped = {
        'id',
        'path',
        'data',
        'acl',
        'stat',
        'names',
        'sample',
        'by',
        'at',
        'zxid',
        'member',
        'busy',
        'busyCount',
        'plannedAt',
        'startedAt',
        'read',
        'ops',
        'items',
        'bytes',
        'undo',
        'unchanged',
        'leastSeconds',
        'done',
        'total',
        'matching',
        'expected',
        'side',
        'counts',
        'next',
        'kept',
        'changes',
    }

    def walk(thing, at):
        if isinstance(thing, dict):
            return {mark for key, one in thing.items() if key not in skipped for mark in walk(one, f'{at}.{key}')}
        return {f'{at}={thing}' if isinstance(thing, str) and len(thing) < 20 else at} if thing else set()

    return walk(answer, '')


def warns(answer, exact):
    """Whether an answer refuses, or has a mark that a similar, exact answer lacks."""
    return (answer.status >= 400 and answer.code != 'NO_NODE') or (answer.status < 400 and bool(marks(answer) - marks(exact)))


SMALL = {'NODE_OPTIONS': '--max-old-space-size=384'}


def plant_kafka(client, secret, root='/kafka'):
    """Creates enough znodes for the console to recognise a Kafka. Returns the path of a value that Kafka keeps secret."""
    for path in ('controller_epoch', 'admin', 'brokers/topics', 'brokers/ids'):
        client.create(f'{root}/{path}', b'1', makepath=True)
    return client.create(f'{root}/config/users/billing', secret.encode(), makepath=True)


def back_up(console, paths, who=ADMIN):
    """Makes a schedule and its first file. Returns the schedule's settings and route, and the route of the file."""
    settings = {
        'name': 'nightly',
        'paths': paths,
        'when': 'daily at 03:00',
        'timeZone': 'UTC',
        'folder': f'{console.data}/backups',
        'keep': 3,
    }
    route = 'backups/' + console.post('backups', settings, who=who)['schedules'][0]['id']
    console.post(route, who=who)
    files = until('a backup', 40, lambda: console.get('backups')['schedules'][0]['files'])
    return settings, route, f'{route}/files/{files[0]["name"]}'
