import { parseConfig } from '@/server/config/parse';
import { startServer, type RunningServer } from '@/server/node/node';
import { systemClock, type Clock } from '@/server/runtime/clock';
import { createLog } from '@/server/runtime/log';

/** A real server in the test process, on a port chosen by the system, with access to its log lines. */
export interface InProcessServer extends RunningServer {
  readonly logged: readonly string[];
}

/** `settings` are zoo.cfg lines in addition to the test defaults; null removes a default. `properties` act like -D flags. */
export async function startInProcess(
  dataDir: string,
  settings: Readonly<Record<string, string | number | null>> = {},
  properties: Readonly<Record<string, string>> = {},
  clock: Clock = systemClock,
): Promise<InProcessServer> {
  const logged: string[] = [];
  const lines = {
    dataDir,
    clientPort: 0,
    clientPortAddress: '127.0.0.1',
    tickTime: 2_000,
    maxClientCnxns: 0,
    preAllocSize: 64,
    '4lw.commands.whitelist': '*',
    'admin.enableServer': 'false',
    ...settings,
  };
  const { config } = parseConfig({
    name: 'the test',
    file: null,
    settings: new Map(
      Object.entries(lines).flatMap(([key, value]) => (value === null ? [] : [[key, String(value)]])),
    ),
    properties: new Map(Object.entries(properties)),
  });
  const server = await startServer(config, {
    clock,
    log: createLog((line) => void logged.push(line)),
    onFailure(failure) {
      throw failure;
    },
  });
  return { ...server, logged };
}
