"""A console that `npm start` runs, and a monitor of its responsiveness."""

import http.client
import json
import os
import threading
import time

import support
from support import SetupFailed, Wrong, begin, end, is_free, log_end, note, quote

# /api/health must answer within this time. A healthy console needs milliseconds.
FREEZE_SECONDS = 5
ENDED = ('done', 'failed', 'cancelled', 'interrupted')


class Console:
    """One console, started as its users start it."""

    def __init__(self, port, connect=None, data=None, config=None, env=None, cluster='main'):
        if not is_free(port):
            raise SetupFailed(f'port {port} is taken')
        self.port, self.cluster = port, cluster
        self.data = data or os.path.join(support.folder, f'data-{port}')
        source = ['--connect', connect] if config is None else ['--config', config]
        self.process = begin(['npm', 'start', '--', *source, '--port', str(port), '--data', self.data], env)

    def ready(self, path='/', seconds=60):
        """Waits until the console reads a znode. False: it refused to start."""
        until = time.time() + seconds
        while time.time() < until:
            if self.process.poll() is not None:
                note('the console ended:', log_end(self.process))
                return False
            try:
                if self.get(f'node?path={quote(path)}', timeout=10)[0] == 200:
                    return True
            except OSError:
                pass
            time.sleep(0.2)
        raise SetupFailed(f'the console does not read {path}: {log_end(self.process)}')

    def call(self, method, path, body=None, timeout=60, cluster=None):
        """Returns the status and the parsed answer. A path with a leading slash is not below a cluster."""
        url = f'/api{path}' if path.startswith('/') else f'/api/clusters/{cluster or self.cluster}/{path}'
        link = http.client.HTTPConnection('127.0.0.1', self.port, timeout=timeout)
        try:
            link.request(method, url, None if body is None else json.dumps(body), {'content-type': 'application/json'})
            answer = link.getresponse()
            text = answer.read()
        except http.client.HTTPException as error:
            raise OSError(repr(error)) from error
        finally:
            link.close()
        try:
            parsed = json.loads(text)
        except ValueError:
            parsed = {'message': text[:200].decode(errors='replace')}
        if answer.status >= 400:
            note(method, url, answer.status, str(parsed)[:400])
        return answer.status, parsed

    def get(self, path, **options):
        return self.call('GET', path, **options)

    def job(self, job, states, seconds=120, cluster=None):
        """Waits until a job is in one of these states, and returns it. A job that is gone has the state `unknown`."""
        until = time.time() + seconds
        view = {'id': job, 'state': 'not answered'}
        while time.time() < until:
            try:
                status, view = self.get(f'jobs/{job}', timeout=max(1, until - time.time()), cluster=cluster)
                if status == 404:
                    return {'id': job, 'state': 'unknown', 'error': view}
                if status == 200 and view['state'] in states:
                    return view
            except OSError:
                pass
            time.sleep(0.2)
        return view

    def plan(self, seconds=120, cluster=None, **request):
        """Plans a job. A refused one has the state `refused`."""
        status, job = self.call('POST', 'jobs', request, timeout=seconds, cluster=cluster)
        if status != 200:
            return {'id': None, 'state': 'refused', 'error': job}
        return self.job(job['id'], ('planned', *ENDED), seconds, cluster)

    def run(self, job, confirm=None, seconds=120, wait=True, cluster=None):
        """Runs a planned job to its end."""
        if job['state'] not in ('planned', 'interrupted', 'cancelled', 'failed'):
            return job
        status, answer = self.call('POST', f'jobs/{job["id"]}', {} if confirm is None else {'confirm': confirm}, cluster=cluster)
        if status != 200:
            return {'id': job['id'], 'state': 'refused', 'error': answer}
        return self.job(job['id'], ENDED, seconds, cluster) if wait else answer

    def undo_job(self, job, seconds=120, cluster=None):
        """Undoes a job as the Changes page does."""
        return self.run(self.plan(kind='restore', job=job, seconds=seconds, cluster=cluster), seconds=seconds, cluster=cluster)

    def history(self, path=None, cluster=None):
        status, answer = self.get('changes' if path is None else f'changes?path={quote(path)}', cluster=cluster)
        return answer['changes'] if status == 200 else []

    def stop(self):
        end(self.process)


class Health:
    """Asks /api/health all the time and keeps the longest time without an answer."""

    def __init__(self, console):
        self.console, self.longest, self.since, self.over = console, 0, time.time(), False
        self.thread = threading.Thread(target=self.ask, daemon=True)

    def ask(self):
        while not self.over:
            self.since = time.time()
            try:
                self.console.get('/health', timeout=200)
            except OSError:
                if self.over:
                    return
            self.longest = max(self.longest, time.time() - self.since)
            time.sleep(0.05)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        # An answer that is still missing counts as long as the check waited for it.
        self.thread.join(0.1)
        waited = time.time() - self.since
        if waited > 1:
            self.thread.join(max(0, FREEZE_SECONDS + 1 - waited))
            self.longest = max(self.longest, time.time() - self.since if self.thread.is_alive() else 0)
        self.over = True
        note(f'longest time without an answer: {self.longest:.1f} s')

    def judge(self, what):
        if self.longest > FREEZE_SECONDS:
            raise Wrong(f'{what}, and the console does not respond for {self.longest:.0f} s')


def brief(job):
    """A job in a few words, for the result of a check."""
    error = job.get('error') or {}
    error = error.get('error', error) if isinstance(error, dict) else {}
    code = error.get('code') if isinstance(error, dict) else None
    return f'{job["state"]} ({code})' if code else job['state']
