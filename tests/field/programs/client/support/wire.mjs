import net from 'node:net';

/** The protocol's write operations. */
const writes = [1, 2, 5, 7, 14, 15, 19, 20, 21];

/** A proxy in front of a member. The check decides which frames pass. */
export function wire(port, to) {
  const pairs = new Set();
  const line = {
    /** New connections are closed at once. */
    refuses: false,
    /** Nothing passes, and neither side learns of it. */
    isSilent: false,
    /** How long each frame takes, one way. */
    delayMs: 0,
    /** The member's answers are lost. */
    losesAnswers: false,
    /** The answer to the next write is lost, and each later one. */
    losesNextWrite: false,
    /** New connections wait for this promise before they reach the member. */
    gate: null,
    dialled: 0,
    requests: 0,
    /** Frames on their way to the client, while they are held. */
    held: null,
    hold: () => (line.held = []),
    /** Lets the first `count` held frames pass, in one piece. */
    pass(count = line.held.length) {
      const frames = line.held.splice(0, count);
      const [first] = frames;
      if (first !== undefined) first.to.write(Buffer.concat(frames.map(({ frame }) => frame)));
    },
    open() {
      line.pass();
      line.held = null;
    },
    cut() {
      for (const sockets of pairs) for (const socket of sockets) socket.destroy();
      pairs.clear();
    },
  };
  const accept = async (near) => {
    near.on('error', () => undefined);
    line.dialled += 1;
    if (line.refuses) return near.destroy();
    if (line.gate !== null) await line.gate;
    const far = net.connect(to, '127.0.0.1');
    far.on('error', () => undefined);
    const pair = [near, far];
    pairs.add(pair);
    const send = (socket, frame) =>
      line.delayMs > 0 ? setTimeout(() => socket.write(frame), line.delayMs) : socket.write(frame);
    let isOpen = false; // the first frame asks for the session
    eachFrame(near, (frame) => {
      if (line.isSilent) return;
      if (isOpen) line.requests += 1;
      if (isOpen && line.losesNextWrite && writes.includes(frame.readInt32BE(8))) line.losesAnswers = true;
      isOpen = true;
      send(far, frame);
    });
    eachFrame(far, (frame) => {
      if (line.isSilent || line.losesAnswers) return;
      if (line.held === null) send(near, frame);
      else line.held.push({ to: near, frame });
    });
    for (const socket of pair)
      socket.on('close', () => {
        if (line.isSilent) return;
        pairs.delete(pair);
        for (const other of pair) other.destroy();
      });
  };
  net.createServer((near) => void accept(near)).listen(port, '127.0.0.1');
  return line;
}

function eachFrame(socket, take) {
  let bytes = Buffer.alloc(0);
  socket.on('data', (chunk) => {
    bytes = Buffer.concat([bytes, chunk]);
    for (
      let size = 0;
      bytes.length >= 4 && bytes.length >= (size = 4 + bytes.readInt32BE(0));
      bytes = bytes.subarray(size)
    )
      take(bytes.subarray(0, size));
  });
}
