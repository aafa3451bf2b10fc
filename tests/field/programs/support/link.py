"""A proxy between the console and its member."""

import socket
import struct
import threading
import time


class Link:
    """A TCP link to a member. It can lose the reply to the next write."""

    writes = {1, 2, 5, 7, 14, 15, 19, 20, 21}

    def __init__(self, port, to):
        self.to, self.lose = to, threading.Event()
        self.address = f'127.0.0.1:{port}'
        self.listener = socket.socket()
        self.listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.listener.bind(('127.0.0.1', port))
        self.listener.listen(50)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            client, _ = self.listener.accept()
            threading.Thread(target=self.serve, args=(client,), daemon=True).start()

    def serve(self, client):
        host, port = self.to.split(':')
        server = socket.create_connection((host, int(port)))
        lost = threading.Event()

        def down():
            try:
                while part := server.recv(65536):
                    if not lost.is_set():
                        client.sendall(part)
            except OSError:
                pass
            close(client)

        threading.Thread(target=down, daemon=True).start()
        first = True
        try:
            while True:
                head = exactly(client, 4)
                body = exactly(client, struct.unpack('>i', head)[0]) if head != b'ruok' else b''
                kind = 0 if first or len(body) < 8 else struct.unpack('>i', body[4:8])[0]
                first = False
                if self.lose.is_set() and kind in self.writes:
                    # The member does the write. Its answer never arrives, and the connection ends.
                    self.lose.clear()
                    lost.set()
                    server.sendall(head + body)
                    time.sleep(0.3)
                    break
                server.sendall(head + body)
        except (OSError, struct.error):
            pass
        close(client)
        close(server)


def exactly(link, count):
    if not 0 <= count < 1 << 26:
        raise OSError('not a frame of the client protocol')
    parts = b''
    while len(parts) < count:
        part = link.recv(count - len(parts))
        if not part:
            raise OSError('closed')
        parts += part
    return parts


def close(link):
    try:
        link.shutdown(socket.SHUT_RDWR)
    except OSError:
        pass
    link.close()
