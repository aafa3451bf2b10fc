import { expect, test } from 'vitest';
import { parseConfigFile } from '@/lib/config/file';

test('accepts one AdminServer port for each member, and no other number of valid ports', () => {
  const parse = (ports: string) => () =>
    parseConfigFile(
      'z.yaml',
      `clusters: [{ id: a, connect: 'zk:1,zk:2', adminServer: 'http://{host}:${ports}/c' }]`,
    );
  expect(parse('81,82')().clusters[0]?.adminServer).toBe('http://{host}:81,82/c');
  expect(parse('81,82,83')).toThrow('one for each address in connect (2), but has 3');
  expect(parse('81,99999')).toThrow('must be an http or https URL');
});
