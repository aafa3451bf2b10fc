import { createServer } from 'node:net';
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

function connectHint(port: number, start: string): string {
  return `To connect to a ZooKeeper on that port: ${start} --connect ${bundledHost}:${port}.`;
}

async function requireFreeServerPort(port: number, start: string): Promise<void> {
  const fault = await portErrorOf(bundledHost, port);
  if (fault === null) return;
  throw new StartupError(
    `${fault} ${connectHint(port, start)} ` +
      `To run the bundled server elsewhere: ${start} --single --server-port ${port + 1}`,
  );
}

/** The distance of the suggested ports from the taken ones. */
const suggestedPortOffset = 100;

async function requireFreeMemberPorts(plan: BundledPlan, start: string): Promise<void> {
  const uses = ensembleMembers(plan).flatMap(({ name, clientPort, quorumPort, electionPort }) => [
    { port: clientPort, use: `${name}'s for clients` },
    { port: quorumPort, use: `${name}'s for its peers` },
    { port: electionPort, use: `${name}'s for elections` },
  ]);
  const faults: string[] = [];
  for (const { port, use } of uses) {
    const fault = await portErrorOf(bundledHost, port);
    if (fault !== null) faults.push(`${fault} It would be ${use}.`);
  }
  if (faults.length === 0) return;
  const peers =
    plan.peerPort === plan.serverPort + peerPortOffset
      ? ''
      : ` --peer-port ${plan.peerPort + suggestedPortOffset}`;
  const clientTaken = (await portErrorOf(bundledHost, plan.serverPort)) !== null;
  const hint = clientTaken ? `${connectHint(plan.serverPort, start)} ` : '';
  throw new StartupError(
    [
      ...faults,
      `${hint}To run the bundled ensemble elsewhere: ${start} --server-port ${plan.serverPort + suggestedPortOffset}${peers}`,
    ].join('\n'),
  );
}
