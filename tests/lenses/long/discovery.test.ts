import { test } from 'vitest';
import { printed, Stage, properties } from './stage';

test('Curator: detects a killed application and counts a queue that is too long to list', async () => {
  const stage = await Stage.set('curator');
  const app = await stage.compile('CuratorApp');
  const billing = stage.start(app, stage.connect, 'billing', '2');
  await stage.shows('/leader', [], { leader: 'billing' });
  stage.start(app, stage.connect, 'search', '0');
  await stage.shows('/mails', [], { items: '2' });
  await stage.shows('/services', [], { services: '2', instances: '2' });
  stage.record('healthy');
  await billing.kill();
  await stage.shows('/leader', [], { leader: 'search' });
  await stage.shows('/services', ['billing has no registered instance. Clients cannot find it']);
  stage.record('broken');
  stage.start(app, stage.connect, 'billing', '1000');
  await stage.shows('/mails', [], { items: '1,002' });
});

test.each(['instance', 'all'])(
  'Dubbo with register-mode %s: reports that the only provider was killed',
  async (mode) => {
    const stage = await Stage.set('dubbo');
    const app = await stage.compile('DubboApp');
    const provider = stage.start(app, stage.connect, mode);
    await stage.shows('/services', [], { instances: '1' });
    await printed(stage.start(app, stage.connect, 'consumer'), '7 in stock');
    await stage.shows('/dubbo', [], { providers: '1', unserved: '0' });
    if (mode === 'instance') stage.record('healthy');
    await provider.kill();
    await stage.shows('/dubbo', ['stock has no provider. 1 consumer needs shop.DubboApp$Stock']);
    if (mode === 'instance') stage.record('broken');
  },
);

test('Spring Cloud: reports that the only instance of a service is out of service', async () => {
  const stage = await Stage.set('springcloud', 'spring');
  const app = await stage.compile('SpringApp');
  const named = (name: string): string[] =>
    properties({ 'spring.application.name': name, 'spring.cloud.zookeeper.connect-string': stage.connect });
  stage.start(...named('search'), app, 'UP');
  await stage.shows('/services', [], { instances: '1' });
  stage.record('healthy');
  stage.start(...named('billing'), app, 'OUT_OF_SERVICE');
  await stage.shows('/services', [
    'billing has no instance in service. Its instances are registered, but clients skip them',
  ]);
  stage.record('broken');
});
