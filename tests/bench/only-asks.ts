// Sends mntr and srvr to members at the console's rate, and discards the replies: node only-asks.ts <port> …
import { connect } from 'node:net';

const everyMs = 10_000;
const askedTogether = 3;
const ports = process.argv.slice(2).map(Number);

function ask(port: number, word: string) {
  const socket = connect(port, '127.0.0.1', () => socket.write(word));
  socket.on('data', () => undefined);
  socket.once('end', () => socket.destroy());
}

let next = 0;
setInterval(
  () => {
    for (const port of ports.slice(next, next + askedTogether))
      for (const word of ['mntr', 'srvr']) ask(port, word);
    next = (next + askedTogether) % ports.length;
  },
  (everyMs * askedTogether) / ports.length,
);
