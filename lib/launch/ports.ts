import { connect, createServer } from 'node:net';
import { bundledHost, type BundledPlan, ensembleMembers, peerPortOffset } from '@/lib/config/bundled';
import { listenHost } from '@/lib/base/listen-host';
import { StartupError } from './startup-error';

/** Returns why the port cannot be used, or null. The port is released again. */
export async function portErrorOf(host: string, port: number): Promise<string | null> {
  const server = createServer();
  const code = await new Promise<string | null>((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen({ host: listenHost(host), port, exclusive: true }, () => resolve(null));
  });
  if (code === null) await new Promise((resolve) => server.close(resolve));
  return code === null ? null : describeListenError(host, port, code);
}

/** On macOS and Windows, a program can listen on 127.0.0.1 although another has that port on all addresses. */
async function isTaken(host: string, port: number): Promise<boolean> {
  if ((await portErrorOf(host, port)) !== null) return true;
  return new Promise((resolve) => {
    const socket = connect({ host: listenHost(host), port, timeout: 200 });
    const end = (isAccepted: boolean) => (): void => {
      socket.destroy();
      resolve(isAccepted);
    };
    socket.once('connect', end(true)).once('timeout', end(false)).on('error', end(false));
  });
}

const consolePortsTried = 100;

/** Returns `port` itself if none is free, so that its error is reported. */
export async function nextFreePort(host: string, port: number): Promise<number> {
  for (let next = port; next < port + consolePortsTried; next += 1)
    if (!(await isTaken(host, next))) return next;
  return port;
}

/** Returns the first of the servers' ports that is taken, or null. Client ports come first. */
export async function takenPortOf(plan: BundledPlan): Promise<number | null> {
  const members = ensembleMembers(plan);
  const ports =
    plan.kind === 'single'
      ? [plan.serverPort]
      : [
          ...members.map(({ clientPort }) => clientPort),
          ...members.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]),
        ];
  for (const port of ports) if (await isTaken(bundledHost, port)) return port;
  return null;
}

export function describeListenError(
  host: string,
  port: number,
  code: string,
  platform: string = process.platform,
): string {
  switch (code) {
    case 'EADDRINUSE':
      return `Port ${port} on ${host} is taken by another program.`;
    case 'EACCES':
      return platform === 'win32'
        ? `Port ${port} on ${host} is reserved. \`netsh interface ipv4 show excludedportrange tcp\` lists what Windows reserves.`
        : `Port ${port} on ${host} needs privileges that this user does not have.`;
    case 'EAFNOSUPPORT':
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return `${host} is not an address of this machine.`;
    default:
      return `Listening on ${host}:${port} failed (${code}).`;
  }
}

/** Checks all ports before anything is built or started. `start` is the command prefix for hints. */
export async function requireFreePorts(
  consoleAddress: { host: string; port: number },
  plan: BundledPlan | null,
  start = 'npm start --',
): Promise<void> {
  const consoleError = await portErrorOf(consoleAddress.host, consoleAddress.port);
  if (consoleError !== null) {
    const hint = `Choose another for the console: ${start} --port ${consoleAddress.port + 1}`;
    throw new StartupError(consoleError.startsWith('Port ') ? `${consoleError} ${hint}` : consoleError);
  }
  if (plan === null) return;
  if (plan.kind === 'single') await requireFreeServerPort(plan.serverPort, start);
  else await requireFreeMemberPorts(plan, start);
}

function connectHint(ports: readonly number[], start: string): string {
  const members = ports.map((port) => `${bundledHost}:${port}`).join(',');
  const what = ports.length === 1 ? 'a ZooKeeper on that port' : 'an ensemble on those ports';
  return `To connect to ${what}: ${start} --connect ${members}.`;
}

async function requireFreeServerPort(port: number, start: string): Promise<void> {
  const fault = await portErrorOf(bundledHost, port);
  if (fault === null) return;
  throw new StartupError(
    `${fault} ${connectHint([port], start)} ` +
      `To run the bundled server elsewhere: ${start} --single --server-port ${port + 1}`,
  );
}

/** The distance of the suggested ports from the taken ones. */
export const suggestedPortOffset = 100;

async function requireFreeMemberPorts(plan: BundledPlan, start: string): Promise<void> {
  const uses = ensembleMembers(plan).flatMap(({ name, clientPort, quorumPort, electionPort }) => [
    { port: clientPort, use: `${name}'s for clients` },
    { port: quorumPort, use: `${name}'s for its peers` },
    { port: electionPort, use: `${name}'s for elections` },
  ]);
  const faults = new Map<number, string>();
  for (const { port, use } of uses) {
    const fault = await portErrorOf(bundledHost, port);
    if (fault !== null) faults.set(port, `${fault} It would be ${use}.`);
  }
  if (faults.size === 0) return;
  const peers =
    plan.peerPort === plan.serverPort + peerPortOffset
      ? ''
      : ` --peer-port ${plan.peerPort + suggestedPortOffset}`;
  const taken = ensembleMembers(plan).flatMap(({ clientPort }) => (faults.has(clientPort) ? clientPort : []));
  const hint = faults.has(plan.serverPort) ? `${connectHint(taken, start)} ` : '';
  throw new StartupError(
    [
      ...faults.values(),
      `${hint}To run the bundled ensemble elsewhere: ${start} --server-port ${plan.serverPort + suggestedPortOffset}${peers}`,
    ].join('\n'),
  );
}
