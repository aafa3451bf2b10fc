import { screen } from '@testing-library/react';
import { beforeAll, expect, test } from 'vitest';
import { ServiceAnswer } from '@/components/node/service/service-answer';
import { useService } from '@/components/node/service/use-service';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';
import { consumerOf, instanceIn, providerOf } from '../../support/lens-trees/dubbo';
import { plant } from '../../support/plant';

const { scene, open } = pageScene('answer');

beforeAll(() =>
  plant(scene.client, {
    ...consumerOf('a.Lost', ''),
    '/dubbo/mapping/a.Lost': 'retired',
    ...consumerOf('a.Tri', 'protocol=tri'),
    ...providerOf('a.Tri', ''),
    ...consumerOf('a.Named', 'provided-by=stock'),
    ...instanceIn('/services', 'stock', '10.0.0.3'),
    ...providerOf('a.Split', 'version=2'),
    ...providerOf('a.Split', 'version=1&group=gray', '10.0.0.2:20880'),
    ...consumerOf('a.Off', ''),
    ...providerOf('a.Off', 'enabled=false'),
    ...providerOf('a.Idle', ''),
    '/dubbo/mapping/a.Local': 'stock',
    '/dubbo/metadata/a.Local/1.0/eu/provider/stock': '{}',
    '/dubbo/metadata/a.Local/2.0/consumer/cart': '{}',
  }),
);

function Answer({ path }: { readonly path: string }) {
  return <ServiceAnswer cluster="answer" path={path} state={useService('answer', path, '')} overrides={[]} />;
}

test.each([
  ['a.Lost', '', /^No provider is registered here.*names retired, but no instance.*1 consumer is registered/],
  ['a.Tri', 'a.Tri', /^No provider for its consumer.*asks for protocol tri. The providers have dubbo/],
  ['a.Named', 'a.Named', /^Provided by the application stock/],
  [
    'a.Split',
    'a.Split:1',
    /closest providers have version 2.It sets no group. The closest providers have group gray/,
  ],
  ['a.Local', 'a.Local:2.0', /^ZooKeeper does not show whether.*definitions only for 1.0\/eu/],
  ['a.Local', 'eu/a.Local:1.0', /^ZooKeeper does not show whether(?!.*definitions)/],
  ['a.Off', '', /1 consumer matches only providers that are disabled/],
  ['a.Idle', '', /^No consumer is registered.$/],
  ['a.Idle', 'a.Idle', /^1 provider matches Idle.*ZooKeeper cannot show whether the consumer reaches/],
])('%s with the key %j', async (name, key, text) => {
  const path = `/dubbo/${name}/providers`;
  open(
    key === '' ? pagePaths.tree('answer', path) : pagePaths.providers('answer', path, key, {}),
    <Answer path={path} />,
  );
  const answer = await screen.findByRole('region', { name: 'Whether consumers have a provider' });
  expect(answer.textContent).toMatch(text);
});

test('consumers that an ACL hides are not counted as none', async () => {
  const path = '/dubbo/a.Closed/providers';
  await plant(scene.client, providerOf('a.Closed', ''));
  await scene.client.create('/dubbo/a.Closed/consumers', null, openAcl, 'persistent');
  await scene.client.create('/dubbo/a.Closed/consumers/one', null, openAcl, 'ephemeral');
  await scene.client.setACL('/dubbo/a.Closed/consumers', [{ perms: 31, scheme: 'digest', id: 'ann:x' }], -1);
  open(pagePaths.tree('answer', path), <Answer path={path} />);
  const answer = await screen.findByRole('region', { name: 'Whether consumers have a provider' });
  expect(answer.textContent).toBe('An ACL does not let the console read all of its znodes.');
});
