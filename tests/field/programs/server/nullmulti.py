"""Sends a multi whose setData has a null path, and then a create. Apache's leader skips a zxid for it. Arguments: PORT COUNT."""

import sys

from raw_client import MULTI_END, RawClient, buffer, int32, multi_header

client = RawClient(int(sys.argv[1]))
for _ in range(int(sys.argv[2])):
    reply = client.request(14, multi_header(5) + buffer(None) + buffer(b'x') + int32(-1) + MULTI_END)
    print('multi with a null path: err', reply.error)
    reply = client.create('/aft', b'', 2)
    print('create behind it', reply.error, hex(reply.zxid))
