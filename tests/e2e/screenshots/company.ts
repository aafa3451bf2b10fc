import { setTimeout as sleep } from 'node:timers/promises';
import { pagePaths } from '@/lib/queries/paths';
import { startCompany, type Company } from '../../support/company';
import { companyZnodes, interfaceOf } from '../../support/company-data';
import { startConsole } from '../../support/console';
import { pageNames, pageUrl } from '../pages';
import type { Camera } from './camera';

const cluster = 'mall';
const service = `/dubbo/${interfaceOf('order', 'OrderQuery')}`;
const provider = companyZnodes.find(({ path }) => path.startsWith(`${service}/providers/`))!.path;
/** Long enough for the charts to have a few samples, and for Applications to find the systems. */
const warmUpMs = 20_000;

const znodes = {
  services: '/dubbo',
  providers: `${service}/providers`,
  provider,
  consumers: `${service}/consumers`,
  instances: '/services/gateway',
  brokers: '/kafka/brokers/ids',
  settings: '/config/mall-order',
  yaml: '/config/application/application.yml',
  protected: '/secure',
};
const urls = Object.entries({
  ...Object.fromEntries(pageNames.map((name) => [name, pageUrl('', cluster, name, service)])),
  ...Object.fromEntries(Object.entries(znodes).map(([name, path]) => [name, pagePaths.tree(cluster, path)])),
}).map(([name, url]) => [`company-${name}`, url] as const);

/** Gives Watches and Changes something to show: a database moves, and a rule is added for a service. */
async function change({ client }: Company, consoleUrl: string): Promise<void> {
  for (const path of ['/config', '/dubbo']) {
    const response = await fetch(`${consoleUrl}/api/clusters/${cluster}/saved-watches`, {
      method: 'PUT',
      headers: { origin: consoleUrl, 'content-type': 'application/json' },
      body: JSON.stringify({ watches: [{ path, mode: 'subtree' }] }),
    });
    if (!response.ok) throw new Error(`the watch on ${path}: ${response.status} ${await response.text()}`);
  }
  await sleep(warmUpMs);
  for (const { path, value } of companyZnodes.filter(({ path }) => path.endsWith('datasource.url'))) {
    const moved = String(value).replace('db-old', 'db-new');
    await client.setData(
      path,
      Buffer.from(path.includes('pay') ? moved.replace('Shanghai', 'Tokyo') : moved),
      -1,
    );
  }
  for (const name of ['OrderQuery', 'OrderRefund'])
    await client.setData(`/dubbo/${interfaceOf('order', name)}/routers`, Buffer.from('10.20.1.12'), -1);
}

/** Every page of a cluster, and the commonest znodes, on an Apache server that allows only `srvr`. */
export async function shootCompany(camera: Camera): Promise<void> {
  if (!camera.wants(urls.map(([name]) => name))) return;
  const company = await startCompany();
  const config = `clusters: [{ id: ${cluster}, connect: '${company.member.address}' }]`;
  const running = await startConsole({ config, env: { ZOODECK_SAMPLE_SECONDS: '5' } });
  try {
    await change(company, running.url);
    for (const [name, url] of urls) await camera.shoot({ name, url: `${running.url}${url}` });
  } finally {
    await running.stop();
    await company.stop();
  }
}
