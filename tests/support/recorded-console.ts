import { afterAll, beforeAll } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { AccessSettings } from '@/lib/config/access-settings';
import { openAcl } from '@/lib/protocol/data';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { cluster, startServices, type HostOptions, type ServicesHost } from './console-host';
import { MixedEnsemble } from './ensemble-members';
import type { ServerKind } from './member';
import { until } from './wait';

/** Three members, the console's services, and the console's recorder, which starts before the first test. */
export interface RecordedConsole {
  readonly ensemble: MixedEnsemble;
  /** Another client's session. */
  readonly client: ZooKeeperClient;
  /** Waits until everything up to now is recorded. */
  untilCaughtUp(): Promise<void>;
}

export function recordedConsole(
  kind: ServerKind,
  options: HostOptions = {},
  access?: AccessSettings,
  /** The cluster id. Two consoles in one file need different ids. */
  id: string = kind,
): RecordedConsole {
  let ensemble: MixedEnsemble;
  let host: ServicesHost;
  let client: ZooKeeperClient;
  const untilCaughtUp = async (): Promise<void> => {
    const { zxid } = await client.create('/level-', null, openAcl, 'ephemeralSequential');
    const main = cluster(id, []);
    await until('everything is recorded', () =>
      (recordedHistoryOf(main).position ?? -1n) >= zxid ? true : undefined,
    );
  };
  beforeAll(async () => {
    ensemble = await MixedEnsemble.start({ kinds: [kind, kind, kind], isSteady: true });
    client = ensemble.client();
    const main = cluster(
      id,
      ensemble.members.map(({ port }) => port),
      options,
    );
    host = startServices([main], undefined, access);
    await setRecorder(main, { on: true });
    await untilCaughtUp();
  });
  afterAll(async () => {
    await host?.stop();
    await ensemble?.stop();
  });
  return {
    untilCaughtUp,
    get ensemble() {
      return ensemble;
    },
    get client() {
      return client;
    },
  };
}
