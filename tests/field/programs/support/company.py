"""A console with a login, an LDAP server, an OpenID Connect provider, and two trees to compare. Each row of a check is one
input.
"""

import http.client
import json
import os
import re
import socket
import subprocess
import time
import urllib.parse

import support
from support import SetupFailed, Wrong, b64, begin, note, zk

# A busy machine needs more time: PATIENCE=3 triples each limit.
PATIENCE = float(os.environ.get('PATIENCE', '1'))
ZOODECK = ['node', 'lib/launch/start.mjs']


def main(check):
    support.main(check, seconds=int(140 * PATIENCE))


class Rows:
    def __init__(self):
        self.count, self.faults = 0, []

    def add(self, name, is_passed, seen):
        seen = ' '.join(str(seen).replace(support.folder, '…').split())
        note('ok   ' if is_passed else 'FAILS', name, '->', seen[:600])
        self.count += 1
        if not is_passed:
            self.faults.append(f'{name}: {seen[:140]}')

    def control(self, name, is_passed, seen):
        """A row that must pass, or the other rows prove nothing."""
        note('ok   ' if is_passed else 'FAILS', name, '->', ' '.join(str(seen).split())[:600])
        if not is_passed:
            raise SetupFailed(f'{name}: {" ".join(str(seen).split())[:200]}')

    def verdict(self, promise):
        if self.faults:
            raise Wrong(f'{len(self.faults)} of {self.count}: ' + ' | '.join(self.faults))
        return promise


def path(*names):
    return os.path.join(support.folder, *names)


def written(name, content, mode=0o600):
    os.makedirs(os.path.dirname(path(name)), mode=0o700, exist_ok=True)
    with open(path(name), 'wb') as file:
        file.write(content.encode() if isinstance(content, str) else content)
    os.chmod(path(name), mode)
    return path(name)


def needs(*programs):
    for program in programs:
        if not os.path.exists(program):
            raise SetupFailed(f'{program} is not installed')


def run(command, env=None, given='', seconds=40):
    """Returns the exit code, and all that was printed."""
    clean = {'PATH': os.environ['PATH'] + ':/usr/sbin', 'HOME': support.folder, 'TMPDIR': support.folder, 'LC_ALL': 'C.UTF-8'}
    try:
        done = subprocess.run(
            command, env=clean | (env or {}), input=given.encode(), capture_output=True, timeout=seconds * PATIENCE
        )
    except subprocess.TimeoutExpired:
        return -1, 'it did not end'
    return done.returncode, (done.stdout + done.stderr).decode(errors='replace')


def must(command, **options):
    code, output = run(command, **options)
    if code != 0:
        raise SetupFailed(f'{command[0]}: {" ".join(output.split())[-200:]}')
    return output


taken = set()


def free_port():
    """A port below the ephemeral range."""
    port = 21000 + os.getpid() % 100 * 100
    while port in taken or not support.is_free(port):
        port += 1
    taken.add(port)
    return port


def listens(port, process, seconds=30):
    until = time.time() + seconds * PATIENCE
    while time.time() < until and process.poll() is None:
        try:
            return socket.create_connection(('127.0.0.1', port), 2).close()
        except OSError:
            time.sleep(0.1)
    raise SetupFailed(f'nothing listens on {port}: {support.log_end(process)}')


def member(*lines):
    return support.member(free_port(), *lines)


class Console:
    """`config` is the configuration; in it, {url} stands for the console's address. `refusal` is its output if it did not start."""

    def __init__(self, config, env=None):
        self.port = free_port()
        self.url = f'http://127.0.0.1:{self.port}'
        text = config if isinstance(config, str) else json.dumps(config)
        self.file = written(f'zoodeck-{self.port}.yaml', text.replace('{url}', self.url))
        self.data = path(f'data-{self.port}')
        self.process = begin([*ZOODECK, '--config', self.file, '--port', str(self.port), '--data', self.data], env)
        self.refusal = None
        until = time.time() + 60 * PATIENCE
        while time.time() < until:
            if self.process.poll() is not None:
                self.refusal = support.log_end(self.process)
                return
            try:
                if Visitor(self).ask('GET', '/api/health/ready')[0] == 200:
                    return
            except OSError:
                pass
            time.sleep(0.2)
        raise SetupFailed(f'the console does not start: {support.log_end(self.process)}')

    def started(self):
        if self.refusal is not None:
            raise SetupFailed(f'the console does not start: {self.refusal}')
        return self

    def log(self):
        with open(self.process.log, errors='replace') as log:
            return log.read()


class Visitor:
    """Keeps its cookies, as a browser does."""

    def __init__(self, console, headers=()):
        self.console, self.headers, self.cookies = console, list(headers), {}

    def ask(self, method, address, body=None, headers=()):
        """Returns the status and the answer, parsed if it is JSON. `location` is the target of a redirect."""
        to = urllib.parse.urlsplit(address if '://' in address else self.console.url + address)
        if to.hostname != '127.0.0.1':
            raise SetupFailed(f'{address} is not on this machine')
        link = http.client.HTTPConnection(to.hostname, to.port, timeout=40 * PATIENCE)
        sent = None if body is None else json.dumps(body).encode()
        try:
            link.putrequest(method, to.path + ('?' + to.query if to.query else ''))
            for name, value in [*self.headers, *headers]:
                link.putheader(name, value.encode())
            if self.cookies:
                link.putheader('cookie', '; '.join(f'{name}={value}' for name, value in self.cookies.items()))
            if sent is not None:
                link.putheader('content-type', 'application/json')
                link.putheader('content-length', len(sent))
            link.endheaders(sent)
            answer = link.getresponse()
            text = answer.read().decode(errors='replace')
        except http.client.HTTPException as error:
            raise OSError(repr(error)) from error
        finally:
            link.close()
        for line in answer.headers.get_all('set-cookie') or []:
            name, _, value = line.split(';')[0].partition('=')
            self.cookies[name] = value
        self.location, self.last = answer.headers.get('location'), answer.headers
        try:
            return answer.status, json.loads(text)
        except ValueError:
            return answer.status, text

    def log_in(self, name, password):
        """Returns None, or the reason for the failure."""
        for _ in range(8):
            status, answer = self.ask('POST', '/api/login', {'name': name, 'password': password})
            if status != 429:
                return None if status == 200 else f'{status} {message(answer)}'
            time.sleep(2)
        return 'too many tries'

    def me(self):
        """The user's name or None, and their groups."""
        status, answer = self.ask('GET', '/api/me')
        if status != 200 or answer['person'] is None:
            return None, []
        return answer['person']['name'], answer['groups']

    def reads(self, cluster='main'):
        """Whether the user may read the root, and a description of the response."""
        status, answer = self.ask('GET', f'/api/clusters/{cluster}/node?path=%2F')
        name, groups = self.me()
        return status == 200, f'{name} with the groups {groups[:6]} gets {status} {"" if status == 200 else message(answer)}'

    def job(self, job, seconds=20):
        until = time.time() + seconds * PATIENCE
        while time.time() < until and job.get('state') in ('planning', 'running'):
            time.sleep(0.2)
            job = self.ask('GET', f'/api/clusters/main/jobs/{job["id"]}')[1]
        return job


def message(answer):
    return (
        answer['error'].get('message')
        if isinstance(answer, dict) and isinstance(answer.get('error'), dict)
        else str(answer)[:200]
    )


def readers(address, who, login, **more):
    """A configuration in which only `who` may read."""
    roles = [{'name': 'readers', 'who': who, 'can': ['read']}]
    return {'clusters': [{'id': 'main', 'connect': address}], 'publicUrl': '{url}', 'login': login, 'roles': roles} | more


def checked(console):
    """The state of each check by its name, once all have run."""
    for _ in range(int(60 * PATIENCE)):
        checks = Visitor(console).ask('GET', '/api/clusters/main/checks')[1].get('checks', [])
        if checks and all(one['result'] for one in checks):
            return {one['check']['name']: one['result']['state'] for one in checks}
        time.sleep(0.5)
    raise SetupFailed('the checks do not run')


BASE = 'dc=corp,dc=example'
WINDOWS_NAMES = """
attributetype ( 1.2.840.113556.1.4.221 NAME 'sAMAccountName' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )
attributetype ( 1.2.840.113556.1.4.656 NAME 'userPrincipalName' EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )
"""


def person(cn, below='ou=People', password='pw-of-ann', **attributes):
    escaped = cn.replace(',', '\\,')
    return f'cn={escaped},{below},{BASE}', {
        'objectClass': ['inetOrgPerson', 'extensibleObject'],
        'cn': cn,
        'sn': 'x',
        'userPassword': password,
    } | attributes


def group(cn, *members, below='ou=Groups'):
    return f'cn={cn},{below},{BASE}', {'objectClass': 'groupOfNames', 'cn': cn, 'member': [dn for dn, _ in members]}


def directory(entries, lines=''):
    """Debian's slapd, which also knows the two names that people have in Active Directory. Returns `login.ldap` for it."""
    needs('/usr/sbin/slapd')
    port = free_port()
    home = f'ldap-{port}'
    schemas = ''.join(f'include /etc/ldap/schema/{name}.schema\n' for name in ('core', 'cosine', 'nis', 'inetorgperson'))
    config = written(
        f'{home}/slapd.conf',
        f'{schemas}{WINDOWS_NAMES}pidfile {path(home, "pid")}\nmodulepath /usr/lib/ldap\nmoduleload back_mdb\n'
        f'database mdb\nsuffix "{BASE}"\ndirectory {path(home)}\n{lines}\n'
        'access to attrs=userPassword by anonymous auth by * none\naccess to * by users read by * none\n',
    )
    searcher = person('console', 'ou=Services', 'pw-of-console')
    top = [(BASE, {'objectClass': ['dcObject', 'organization'], 'dc': 'corp', 'o': 'Corp'})]
    top += [(f'ou={name},{BASE}', {'objectClass': 'organizationalUnit', 'ou': name}) for name in ('People', 'Groups', 'Services')]
    text = ''
    for dn, attributes in [*top, searcher, *entries]:
        pairs = [(name, one) for name, value in attributes.items() for one in ([value] if isinstance(value, str) else value)]
        text += ''.join(f'{name}:: {b64(value.encode())}\n' for name, value in [('dn', dn), *pairs]) + '\n'
    must(['/usr/sbin/slapadd', '-q', '-f', config], given=text)
    listens(port, begin(['/usr/sbin/slapd', '-d', '0', '-f', config, '-h', f'ldap://127.0.0.1:{port}/']))
    return {
        'url': f'ldap://127.0.0.1:{port}',
        'base': BASE,
        'bindDn': searcher[0],
        'secretFile': written(f'{home}/secret', 'pw-of-console\n'),
    }


class Provider:
    """An OpenID Connect provider (provider.mjs)."""

    def __init__(self, secret='Xy8Q~a.b_c-d+e/f='):
        port = free_port()
        self.claims = written('claims.json', '{}')
        listens(port, begin(['node', os.path.join(os.path.dirname(__file__), 'provider.mjs'), str(port), self.claims, secret]))
        self.login = {
            'issuer': f'http://127.0.0.1:{port}/id',
            'clientId': 'zoo-deck.apps',
            'secretFile': written('oidc-secret', secret + '\n'),
        }

    def visit(self, console, claims):
        """Logs in through the provider. Returns the visitor, and the console's error if it refused the login."""
        written('claims.json', json.dumps(claims))
        visitor, address = Visitor(console), '/api/login/oidc'
        before = len(console.log())
        for _ in range(3):
            visitor.ask('GET', address)
            address = visitor.location or '/'
            if 'fault=' in address:
                page = visitor.ask('GET', address)[1]
                output = re.findall(r'role="alert"[^>]*>(.*?)</(?:p|div)>', page)
                reasons = re.findall(r'"reason":"((?:[^"\\]|\\.)*)"', console.log()[before:]) or [console.log()[before:][-300:]]
                return visitor, f'{re.sub("<[^>]*>", "", output[0]) if output else "refused"} (log: {reasons[-1]})'
        return visitor, None


class Trees:
    """/left and /right of one member, and `zkData compare` of them."""

    def __init__(self, pairs):
        self.address = member()
        self.client = zk(self.address)
        for name, (left, right) in pairs.items():
            for side, value in (('left', left), ('right', right)):
                if value is not None:
                    self.client.create(f'/{side}/{name}', value.encode() if isinstance(value, str) else value, makepath=True)

    def compare(self, *options):
        """The listed names, and the whole output."""
        code, output = run(['server/bin/zkData', 'compare', f'{self.address}/left', f'{self.address}/right', '--json', *options])
        if code not in (0, 1, 3):
            raise SetupFailed(f'zkData compare: {output[-200:]}')
        lines = [json.loads(line) for line in output.splitlines() if line.startswith('{')]
        return {line['path'].lstrip('/') for line in lines if 'path' in line}, output

    def sync(self, *options):
        output = self.compare(*options, '--plan', path('plan.jsonl'))[1]
        return output + run(['server/bin/zkData', 'apply', path('plan.jsonl'), '--server', self.address])[1]

    def right(self, name):
        return self.client.get(f'/right/{name}')[0]
