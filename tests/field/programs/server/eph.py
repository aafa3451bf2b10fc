"""Closes a session that has many ephemerals, like a registry's client. Arguments: PORT COUNT LENGTH."""

import sys

from raw_client import OPEN, RawClient, buffer, int32

port, count, length = map(int, sys.argv[1:4])
client = RawClient(port, timeout=30000)
client.create('/services')
errors, padding = 0, 'x' * (length - 20)
for number in range(count):
    client.send(1, buffer(f'/services/{number:08d}{padding}') + buffer(b'') + OPEN + int32(1))
    if number % 500 == 499:
        errors += sum(client.reply().error != 0 for _ in range(500))
print('ephemerals', count, 'errors', errors, 'paths of', count * length >> 10, 'KiB', flush=True)
print('closeSession', client.request(-11)[:3])
