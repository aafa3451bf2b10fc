"""`fill` uses a queue and a lock below each given path. `use` goes on with them, after they were recreated."""

import json
import sys

from common import connected

step, roots = sys.argv[2], sys.argv[3:]
with connected() as zk:
    for root in roots:
        queue, lock = zk.Queue(f"{root}/queue"), zk.Lock(f"{root}/lock")
        if step == "fill":
            for number in range(6):
                queue.put(str(number).encode())
            for _ in range(4):
                queue.get()
                with lock:
                    pass
            continue
        for number in range(6, 10):
            queue.put(str(number).encode())
        items = [int(queue.get()) for _ in range(len(queue))]
        with lock:
            print(json.dumps({"root": root, "items": items, "lock": int(lock.node[-10:])}))
