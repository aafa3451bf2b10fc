"""Browsers follow a subtree while other programs write to it in a burst. The console must answer others meanwhile."""

import json
import socket
import threading
import time

from backend import Console, Health
from support import SetupFailed, Wrong, fill, main, member, note, zk

BROWSERS, WATCHES, ZNODES = 100, 20, 5_000
CHANGES_A_SECOND, SECONDS = 10_000, 6


def check():
    address = member(27450)
    client = zk(address)
    fill(client, '/burst', ZNODES)
    console = Console(27451, address)
    console.ready()
    browsers = [Browser(console, slow=number % 4 == 0) for number in range(BROWSERS)]

    with Health(console) as health:
        began = time.time()
        written = 0
        while time.time() - began < SECONDS:
            batch = client.transaction()
            for _ in range(500):
                batch.set_data(f'/burst/n{written % ZNODES:05d}', b'%d' % written)
                written += 1
            batch.commit()
            time.sleep(max(0, began + written / CHANGES_A_SECOND - time.time()))
        note(f'{written / (time.time() - began):.0f} changes a second')
        # The console may need a moment after the burst.
        time.sleep(1)
    health.judge(f'{BROWSERS} browsers follow a subtree with {CHANGES_A_SECOND} changes a second')

    # A console that sends nothing any more would be fast, and useless.
    time.sleep(2)
    last = browsers[-1]
    seen = last.events
    for _ in range(20):
        client.set('/burst/n00000', b'the last change')
        time.sleep(0.5)
        if last.events > seen or last.ended:
            return 'the console answers others during a burst, and browsers see later changes'
    raise Wrong('browsers see no change any more after a burst')


class Browser:
    """An open tab: an event stream with watches. A slow one does not read."""

    def __init__(self, console, slow):
        self.events, self.ended = 0, False
        self.link = socket.create_connection(('127.0.0.1', console.port))
        self.lines = self.link.makefile('rb')
        self.link.sendall(
            b'GET /api/clusters/main/events HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nAccept: text/event-stream\r\n\r\n' % console.port
        )
        line = b''
        while not line.startswith(b'data: {"stream"'):
            line = self.lines.readline()
            if not line:
                raise SetupFailed('the console opens no event stream')
        stream = json.loads(line[6:])['stream']
        watches = [{'path': '/burst', 'mode': 'subtree'}]
        watches += [{'path': f'/burst/n{number:05d}', 'mode': 'node'} for number in range(WATCHES - 1)]
        status, _ = console.call('PUT', f'events/{stream}', {'watches': watches})
        if status != 200:
            raise SetupFailed('the console takes no watches')
        if not slow:
            threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        try:
            for line in self.lines:
                self.events += line.startswith(b'event:')
        except OSError:
            pass
        # The console may end a stream. A browser opens it again.
        self.ended = True


main(check)
