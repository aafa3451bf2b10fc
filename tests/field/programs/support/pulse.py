"""Measures how long a console is unresponsive."""

import os
import threading
import time

from support import Wrong


class Pulse:
    """Polls the console. `held` is the most processor time that it spent without an answer, so a busy machine does not count."""

    def __init__(self, console):
        self.console, self.held, self.waited, self.is_over = console, 0, 0, False

    def cpu(self):
        try:
            fields = (
                open(f'/proc/{self.console.process.pid}/task/{self.console.process.pid}/stat').read().rsplit(')', 1)[1].split()
            )
            self.last = (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')
        except OSError:
            pass
        return self.last

    def ask(self):
        while not self.is_over and self.console.process.poll() is None:
            self.since, began = self.cpu(), time.time()
            self.console.get('/health', seconds=600)
            self.held, self.waited = max(self.held, self.cpu() - self.since), max(self.waited, time.time() - began)
            time.sleep(0.05)

    def __enter__(self):
        self.since = self.cpu()
        self.thread = threading.Thread(target=self.ask, daemon=True)
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.is_over = True
        self.thread.join(1)
        if self.thread.is_alive():
            self.held = max(self.held, self.cpu() - self.since)

    def judge(self, what):
        if self.console.process.poll() is not None:
            raise Wrong(f'{what}, and the console ends')
        if self.held > 3:
            raise Wrong(f'{what}, and the console does not respond for {self.held:.0f} s of processor time')
