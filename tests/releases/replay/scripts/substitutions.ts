import { plan, run } from '../jobs';
import type { Script } from '../scene';

const { raw } = String;

/** By name: the value on the left side, and a rule for it. No rule matches another value. */
const samples: Record<string, readonly [value: string, rule: string]> = {
  'yaml-word': ['env: a\nhost: dev-db\n', 'dev-db=prod-db'],
  'yaml-quoted-number': ['env: a\nimage: latest\n', 'latest="1.10"'],
  'yaml-quoted-cron': ['env: a\nschedule: never\n', 'never="*/5 * * * *"'],
  'yaml-single-quotes': ['env: a\npin: unset\n', "unset='007'"],
  'yaml-list': ['env: a\nhosts: one\n', 'one=[a, b]'],
  'yaml-map': ['env: a\nlimits: nolimit\n', 'nolimit={cpu: 2}'],
  'yaml-boolean': ['env: a\ncountry: sweden\n', 'sweden=no'],
  'yaml-number': ['env: a\nthreads: auto\n', 'auto=5'],
  'yaml-comment': ['env: a\nmode: quick\n', 'quick=safe # reviewed'],
  'yaml-escape': ['env: a\nbanner: "hello"\n', raw`hello=a\tb`],
  'yaml-field': ['pool: 5\nretries: 5\nport: 15\n', '/yaml-field#$.pool: 5=20'],
  'properties-colon': ['env=a\nurl=localdb\n', raw`localdb=db\:3306`],
  'properties-unicode': ['env=a\ntitle=orders\n', raw`orders=\u8ba2`],
  'properties-chinese': ['env=a\ntitle=payments\n', 'payments=支付'],
  'properties-backslash': ['env=a\nfolder=tmpdir\n', raw`tmpdir=C:\\data`],
  'properties-escaped-match': [`env=a\n${raw`url=cache\:6379`}\n`, 'cache:6379=redis:6380'],
  'env-backslash': ['ENV=a\nFOLDER=workdir\n', raw`workdir=C:\work`],
  'json-word': ['{"env":"a","broker":"dev-mq"}', 'dev-mq=prod-mq'],
  'json-quote': ['{"env":"a","note":"draft"}', raw`draft=a\"b`],
  'json-unicode': ['{"env":"a","title":"stock"}', raw`stock=\u5e93\u5b58`],
  'json-number': ['{"env":"a","timeout":3000}', '3000=9000'],
  'xml-entity': ['<c><env>a</env><q>query</q></c>', 'query=a&amp;b'],
  'plain-text': ['use the sandbox', raw`sandbox="live\site"`],
};
const rules = Object.values(samples).map(([, rule]) => rule);

export const substitutions: Script = {
  async run(scene) {
    const { api, app, server } = await scene.standard();
    for (const [name, [value]] of Object.entries(samples)) await app.create(`/staging/${name}`, value);
    await app.fill({ '/prod': null, '/pipeline': null });
    const side = (path: string) => ({ kind: 'tree', cluster: 'main', path });
    const sides = { left: side('/staging'), right: side('/prod') };
    const comparison = await api.finishStep('compare', 'POST comparisons', { ...sides, substitute: rules });
    await run(
      api,
      'sync',
      await plan(api, null, { kind: 'bringOver', path: '/prod', comparison, lists: ['left'] }),
    );
    for (const [name, [, rule]] of Object.entries(samples))
      scene.keep(`sync ${name}`, { rule, tree: await app.tree(`/prod/${name}`) });

    // Existing values, of which one field must stay.
    await app.set('/staging/yaml-quoted-number', 'env: b\nimage: latest\npool: 20\n');
    await app.set('/prod/json-word', '{"env":"b","broker":"old-mq"}');
    const again = { ...sides, substitute: rules, ignore: ['#$.env'] };
    const second = await api.finishStep('compare again', 'POST comparisons', again);
    await api.step('list the differences', `GET comparisons/${second}/differences`);
    await api.step('read a difference', `GET comparisons/${second}/difference?node=/json-word`);
    await run(
      api,
      null,
      await plan(api, null, { kind: 'bringOver', path: '/prod', comparison: second, lists: ['different'] }),
    );
    for (const name of ['yaml-quoted-number', 'json-word'])
      scene.keep(`sync ${name} into a value`, await app.tree(`/prod/${name}`));
    await api.finishStep('compare with an invalid rule', 'POST comparisons', {
      ...sides,
      substitute: ['no sign'],
    });

    const compare = ['zkData', 'compare', `${server.address}/staging`, `${server.address}/pipeline`];
    await scene.tool('zkData: plan', [
      ...compare,
      ...rules.flatMap((rule) => ['--substitute', rule]),
      '--plan',
      'plan.jsonl',
    ]);
    await scene.tool('zkData: apply', ['zkData', 'apply', 'plan.jsonl', '--server', server.address]);
    for (const name of Object.keys(samples))
      scene.keep(`zkData: ${name}`, await app.tree(`/pipeline/${name}`));

    for (const name of ['yaml-quoted-number', 'properties-colon', 'properties-escaped-match', 'json-quote']) {
      const [value, rule] = samples[name]!;
      const [text, replacement] = rule.split('=');
      const path = `/replace/${name}`;
      await app.create(path, value);
      await run(
        api,
        null,
        await plan(api, null, { kind: 'replaceText', text, replacement, znodes: [{ path, version: 0 }] }),
      );
      scene.keep(`replace in ${name}`, await app.tree(path));
    }
  },
};
