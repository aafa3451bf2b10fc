import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseConfigFile } from '@/lib/config/file';
import { resolveConfig } from '@/lib/config/resolve';
import { SecretMemory } from '@/lib/config/secret-memory';

/** Compares reloads with a model: a cluster has its file's secret, or else the one that the same entry just had. */

const mostly = <Value>(usual: Value, ...others: Value[]) =>
  fc.oneof({ weight: 12, arbitrary: fc.constant(usual) }, fc.constantFrom(...others));

const destination = fc.record({
  connect: mostly('zk1:2181', 'zk2:2181', 'zk1:2181/app'),
  tls: mostly<true | undefined>(true, undefined),
  socks5: mostly<string | undefined>(undefined, 'proxy:1080'),
  ssh: mostly<object | undefined>(undefined, { jump: 'gate' }),
  history: mostly<object | undefined>(undefined, { quorum: ['zk9:2888'] }),
  auth: fc.tuple(fc.record({ scheme: fc.constant('digest'), secretFile: mostly('one', 'two') })),
  sasl: fc.record({ username: mostly('ann', 'bob'), secretFile: fc.constant('word') }),
});
const fileState = fc.constantFrom('new', 'new', 'gone', 'empty');
const step = fc.record({
  ids: mostly(['a', 'b'], ['b', 'a'], ['a'], ['c', 'b']),
  entries: fc.tuple(destination, destination),
  files: fc.record({ one: fileState, two: fileState, word: fileState }),
});

test('a secret is kept only by a running cluster with the same addresses and reference', async () => {
  let keptCount = 0;
  const property = fc.property(fc.array(step, { minLength: 2, maxLength: 8 }), (steps) => {
    let memory = new SecretMemory();
    let running = new Map<string, string>();
    steps.forEach(({ ids, entries, files }, at) => {
      const stateOf = (name: string) => files[name as keyof typeof files];
      const readText = (name: string): string => {
        if (stateOf(name) === 'gone') throw Object.assign(new Error('gone'), { code: 'ENOENT' });
        return stateOf(name) === 'empty' ? '\n' : `${name}:${at}`;
      };
      const clusters = ids.map((id, index) => ({ id, label: `step ${at}`, ...entries[index]! }));
      const next = new Map<string, string>();
      const kept = new Set<string>();
      let isRejected = false;
      const expected = clusters.flatMap(({ label, auth: [auth], sasl, ...place }) => {
        const reads = [auth, sasl].map((reference) => {
          const key = JSON.stringify([place, reference]);
          const file = reference.secretFile;
          const isThere = stateOf(file) === 'new';
          // The key without its reference's values.
          const field = key.slice(0, key.lastIndexOf('{') + 4);
          const isReplacement = !running.has(key) && running.keys().some((one) => one.startsWith(field));
          isRejected ||= isReplacement && stateOf(file) === 'empty';
          return { key, file, isThere, secret: isThere ? readText(file) : running.get(key) };
        });
        if (reads.some(({ secret }) => secret === undefined)) return [];
        for (const { key, file, isThere, secret } of reads) {
          next.set(key, secret!);
          if (!isThere) kept.add(file);
        }
        return [[place.id, label, ...reads.map(({ secret }) => secret)]];
      });
      const file = { name: 'z.yaml', content: parseConfigFile('z.yaml', JSON.stringify({ clusters })) };
      const inputs = { options: {}, env: {}, file, readText, absolutePath: String };
      const reloaded = new SecretMemory(memory);
      const reload = () => resolveConfig({ ...inputs, memory: reloaded });
      if (isRejected) return expect(reload).toThrow('is empty');
      const { settings } = reload();
      memory = reloaded;
      running = next;
      keptCount += kept.size;
      const actual = settings.clusters.map(({ id, label, credentials, sasl }) => [
        id,
        label,
        credentials[0]!.secret.reveal(),
        sasl!.password.reveal(),
      ]);
      expect(actual).toEqual(expected);
      expect(new Set(memory.missing.map((one) => one.file))).toEqual(kept);
    });
  });
  await fc.assert(property, { numRuns: 60 });
  expect(keptCount).toBeGreaterThan(10);
});
