import { until } from '../../../support/wait';
import { clusterAt, connected, type Script } from '../scene';

type Values = (number | null)[];
interface Metrics {
  readonly from: number;
  readonly to: number;
  readonly marks: unknown;
  readonly folders: unknown;
  readonly times: number[];
  readonly members: { name: string; series: Record<string, Values> }[];
}

/** These series exist only if the console has measured a value, which depends on timing. */
const probed = /probe|network|own|stall|worst/i;

/** The values are measurements, so this keeps which series exist, and the form of the time axis. */
function outline({ from, to, times, members, marks: _marks, folders: _folders, ...rest }: Metrics): object {
  const steps = times.slice(1).map((time, index) => time - times[index]!);
  return {
    ...rest,
    minutes: Math.round((to - from) / 60_000),
    stepsBetweenTimes: [...new Set(steps)],
    members: members.map(({ name, series }) => ({
      name,
      hasValueForEachTime: Object.fromEntries(
        Object.entries(series)
          .filter(([key]) => !probed.test(key))
          .map(([key, values]) => [key, values.length === times.length]),
      ),
    })),
  };
}

const pick = (object: object, keys: string): object =>
  Object.fromEntries(Object.entries(object).filter(([key]) => keys.split(' ').includes(key)));

const gauges = /^(# TYPE )?zoodeck_(member_(up|role|znodes)|cluster_disabled|configuration_invalid)\b/;

export const metrics: Script = {
  async run(scene) {
    // Only `mntr` reports percentiles.
    const { server, app } = await scene.apache({ '4lw.commands.whitelist': 'srvr,mntr' });
    await app.create('/app');
    const { api, advance } = await scene.console({ clusters: [clusterAt(server.address)] });
    await connected(api);
    const counts = await until('there are three samples', async () => {
      await app.set('/app', 'written');
      await app.tree('/app');
      await advance(10_000);
      const { members } = await api.must<Metrics>('GET metrics?series=znodes');
      const values = members[0]?.series['znodes']?.filter((value) => value !== null) ?? [];
      return values.length >= 3 ? values : undefined;
    });
    scene.keep('the number of znodes', counts.at(-1));
    const read = async <Body>(
      step: string,
      request: string,
      part: (body: Body) => unknown,
    ): Promise<void> => {
      const reply = await api.send<Body>(request);
      api.keep(step, request, undefined, {
        ...reply,
        body: reply.status === 200 ? part(reply.body) : reply.body,
      });
    };
    await read('the defaults', 'GET metrics', outline);
    await read('one series of an hour', 'GET metrics?range=1h&series=znodes', outline);
    await api.step('an unknown range', 'GET metrics?range=2h');
    await api.step('an unknown series', 'GET metrics?series=none');
    await read('Prometheus', 'GET /metrics', (text: string) =>
      text
        .split('\n')
        .filter((line) => gauges.test(line))
        .sort(),
    );

    // Verdicts and latencies depend on how busy the machine is.
    await read('health', 'GET /health', (body: object) => pick(body, 'ready databases'));
    await read('readiness', 'GET /health/ready', (body: object) => pick(body, 'ready'));
    await read('clusters', 'GET /clusters', ({ clusters }: { clusters: { health: object }[] }) =>
      clusters.map((cluster) => ({
        ...pick(cluster, 'id label color labels source production readOnly requireReason members chroot'),
        health: pick(cluster.health, 'members down serving znodes'),
      })),
    );
    await read('overview', 'GET overview', ({ members, quorum }: { members: object[]; quorum: object }) => ({
      members: members.map((member) => pick(member, 'name role up source product znodes')),
      quorum: pick(quorum, 'mode voters votersUp canLose'),
    }));
  },
};
