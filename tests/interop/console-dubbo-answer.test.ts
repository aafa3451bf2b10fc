import { expect, onTestFinished, test } from 'vitest';
import type { ServiceResponse } from '@/lib/api/dubbo-service';
import { connectTo } from '../support/connect';
import { apiCallerOf, startConsole } from '../support/console';
import { fourLetter } from '../support/four-letter';
import { consumerOf, instanceIn } from '../support/lens-trees/dubbo';
import { merged, times } from '../support/lens-trees/generated/parts';
import { startMember } from '../support/member';
import { plant } from '../support/plant';

const instances = 200;

test.each(['apache', 'apache 3.4'] as const)(
  'on %s, the answer for an interface is current, and does not read its instances for each viewer',
  async (kind) => {
    const member = await startMember(kind);
    onTestFinished(() => member.stop());
    const client = connectTo(member.port, { sessionTimeoutMs: 40_000 });
    onTestFinished(() => client.close());
    const all = merged(times(instances).map((index) => instanceIn('/services', 'stock', `10.0.0.${index}`)));
    await plant(client, { ...consumerOf('a.Stock', ''), '/dubbo/mapping/a.Stock': 'stock', ...all });
    // The probe's session would raise the zxid. On 3.4, the lenses' next round then sets its watches, which the member counts too.
    const running = await startConsole({
      config: JSON.stringify({ clusters: [{ id: 'main', connect: member.address, latencyProbe: false }] }),
    });
    onTestFinished(() => running.stop());
    const ask = apiCallerOf(running, 'main');
    const answer = async () =>
      ((await ask('GET', 'lenses/service?path=/dubbo/a.Stock/providers')).body as ServiceResponse).service!;
    const received = async () => Number(/^Received: (\d+)/m.exec(await fourLetter(member.port, 'srvr'))![1]);
    await ask('GET', 'lenses');
    expect((await answer()).instances).toHaveLength(instances);

    const before = await received();
    await Promise.all(times(20).map(answer));
    expect((await received()) - before).toBeLessThan(instances);

    await client.delete(Object.keys(all)[0]!, -1);
    expect((await answer()).instances).toHaveLength(instances - 1);
    await client.setData('/dubbo/mapping/a.Stock', Buffer.from('retired'), -1);
    expect((await answer()).totals.unserved).toBe(1);
  },
);
