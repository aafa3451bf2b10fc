import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { jobKinds } from '@/lib/api/job-kinds';
import { reasonProblems, storedReasons, type Reason } from '../releases/reasons';
import { Transcript, type Answers, type Fields, type Json } from '../releases/replay/answers';
import { differences, failures } from '../releases/replay/compare';
import { scripts } from '../releases/replay/scripts';
import { answersFolder, storedAnswers, versionOf } from '../releases/replay/stored';
import { root } from '../support/member';
import { sources } from '../support/sources';

const release = versionOf(root);
const folder = `${root}/tests/releases/replay`;
const names = Object.keys(scripts);
const recorded = names.filter((name) => scripts[name]!.newerThan !== release);

describe('the scripts', () => {
  test('are all listed, and only they have stored answers', () => {
    expect(readdirSync(`${folder}/scripts`).sort()).toEqual(names.map((name) => `${name}.ts`).sort());
    expect(readdirSync(`${root}/${answersFolder}`)).toEqual([release]);
    expect(readdirSync(`${root}/${answersFolder}/${release}`).sort()).toEqual(
      recorded.map((name) => `${name}.json`).sort(),
    );
  });

  test('import nothing from the product', () => {
    const files = sources(/^tests\/releases\/replay\/.*\.ts$/);
    expect(files.length).toBeGreaterThan(names.length);
    const importing = files.filter(({ text }) => /from '(@|[./]+\/(app|components|lib|server))\//.test(text));
    expect(importing.map(({ file }) => file)).toEqual([]);
  });

  test('run each kind of job', () => {
    const replies = recorded.flatMap((name) => Object.values(storedAnswers(release, name) ?? {})) as {
      body?: { kind?: string; state?: string };
    }[];
    const finished = replies.flatMap((reply) => (reply?.body?.state === 'done' ? reply.body.kind : []));
    const newer = names
      .filter((name) => !recorded.includes(name))
      .map((name) => readFileSync(`${folder}/scripts/${name}.ts`, 'utf8'));
    const isRun = (kind: string) =>
      finished.includes(kind) || newer.some((text) => text.includes(`kind: '${kind}'`));
    expect(jobKinds.filter((kind) => !isRun(kind))).toEqual([]);
  });
});

describe('the reasons', () => {
  test('are complete, and have their rows in the upgrade table', () => {
    const changelog = readFileSync(`${root}/CHANGELOG.md`, 'utf8');
    expect(reasonProblems(storedReasons(), changelog, recorded)).toEqual([]);
  });

  test('refer to the only stored surface', () => {
    expect(readdirSync(`${root}/tests/releases/surface/stored`).sort()).toEqual([
      `${release}-chart.json.gz`,
      `${release}-programs.json.gz`,
    ]);
  });

  const table = (row: string) => `| change | what to do |\n| --- | --- |\n| ${row} | Act. |\n`;
  const changelog = [
    `## Unreleased\n\n### Upgrade from 1.0.0\n\n${table('A sync keeps ACLs.')}`,
    `### Other\n\n${table('Faster.')}`,
    `## 1.0.0 - 2027-01-08\n\n### Upgrade from 0.8.0\n\n${table('Earlier.')}`,
  ].join('\n');
  const valid: Reason = { reason: 'Safer.', upgrade: 'keeps ACLs', replay: { 'tool > step': '0' } };

  test.each<[Partial<Reason>, string | null]>([
    [{}, null],
    [{ upgrade: null, programs: ['script old was removed'] }, null],
    [{ reason: '' }, 'needs a text'],
    [{ replay: {} }, 'lists no difference'],
    [{ replay: { 'tools > step': '0' } }, 'a recorded script'],
    [{ upgrade: undefined }, 'needs "upgrade"'],
    [{ upgrade: 'Faster' }, 'No row'],
    [{ upgrade: 'Earlier' }, 'No row'],
    [{ upgrade: 'what to do' }, 'No row'],
    [{ upgrade: null, programs: ['zk-rolling.--wait default changed from 1 to 2'] }, 'A changed default'],
    [{ upgrade: null, programs: ['default of cluster days changed from 1 to 2'] }, 'A changed default'],
  ])('with %j have the problem %s', (change, problem) => {
    expect(reasonProblems([{ ...valid, ...change }], changelog, ['tool'])).toEqual(
      problem === null ? [] : [expect.stringContaining(problem)],
    );
  });
});

describe('the comparison', () => {
  function kept(value: unknown, fields?: Fields): Answers {
    const transcript = new Transcript();
    transcript.keep('step', value, fields);
    return transcript.answers;
  }
  const paths = (old: unknown, now: unknown, fields?: Fields) =>
    differences('script', kept(old, fields), kept(now, fields)).map(({ path }) => path);

  test.each<[string, Json, Json, string[]]>([
    ['a new field', { a: [{ b: 1 }] }, { a: [{ b: 1, c: 2 }], d: 3 }, []],
    ['a changed value', { a: [{ b: 1 }] }, { a: [{ b: 2 }] }, ['$.a[0].b']],
    ['a lost field', { a: null }, {}, ['$.a']],
    ['another item', { a: [1] }, { a: [1, 2] }, ['$.a']],
    ['another order', [1, 2], [2, 1], ['$[0]', '$[1]']],
    ['a list in place of an object', { a: {} }, { a: [] }, ['$.a']],
    ['another time', { at: 1_700_000_000_000 }, { at: 1_800_000_000_001 }, []],
    ['a time in seconds', { at: 1_700_000_000_000 }, { at: 1_700_000_000 }, ['$.at']],
    ['a time as text', { at: 1_700_000_000_000 }, { at: '1700000000000' }, ['$.at']],
    ['other ids after a new one', { a: '0x1', b: '0x1' }, { new: '0x7', a: '0x8', b: '0x8' }, []],
    ['ids that were equal', { a: '0x1', b: '0x1' }, { a: '0x1', b: '0x2' }, ['$.b']],
    ['ids that were different', { a: '0x1', b: '0x2' }, { a: '0x1', b: '0x1' }, ['$.b']],
    ['an owner where there was none', { owner: '0x0' }, { owner: '0x10' }, ['$.owner']],
    ['another sentence', { message: 'Old.' }, { message: 'New.' }, []],
    ['a lost sentence', { message: 'Old.' }, { message: null }, ['$.message']],
    ['another value in `text`', { text: 'old' }, { text: 'new' }, ['$.text']],
  ])('of %s', (_, old, now, expected) => {
    expect(paths(old, now)).toEqual(expected);
  });

  test('ignores only the fields that a step names', () => {
    const reply = (value: number) => ({ rows: [{ size: value, maxsize: value }], size: value });
    expect(paths(reply(1), reply(2), { varies: ['rows.size'] })).toEqual(['$.rows[0].maxsize', '$.size']);
  });

  const old = { status: { exit: 0, ids: [], text: 'a' } };
  const changed = { exit: 1, ids: ['<id #1>'], text: 'a' };
  /** Records the first line of each failure, as a developer does. */
  function reasonFor(now: Answers): Reason {
    const lines = failures('tool', old, now, []).map((failure) => failure.split('\n')[0]);
    return { reason: 'Safer.', upgrade: null, replay: JSON.parse(`{${lines.join()}}`) };
  }

  test('shows all differences of a step below the line that records them', () => {
    expect(failures('tool', old, { status: { ...old.status, exit: 1, text: 'b' } }, [])).toEqual([
      expect.stringMatching(/^"tool > status": "\w{8}"\n +\$\.exit\n +old: 0\n +new: 1\n +\$\.text\n/),
    ]);
  });

  test('accepts only the recorded differences, and only while they exist', () => {
    const failuresWith = (status: Json) =>
      failures('tool', old, { status }, [reasonFor({ status: changed })]);
    const unused = expect.stringContaining('matches no difference: "tool > status"');
    expect(failuresWith(changed)).toEqual([]);
    expect(failuresWith({ ...changed, ids: ['<id #2>'], added: true })).toEqual([]);
    expect(failuresWith(old.status)).toEqual([unused]);
    expect(failuresWith({ ...changed, exit: 2 })).toEqual([expect.stringContaining('new: 2'), unused]);
    expect(failuresWith({ ...changed, text: 'b' })).toEqual([expect.stringContaining('$.text'), unused]);
  });

  test('applies a reason only to its own script', () => {
    const reasons = [reasonFor({ status: changed })];
    expect(failures('other', old, old, reasons)).toEqual([]);
    expect(failures('other', old, { status: changed }, reasons)).toHaveLength(1);
  });

  test('fails for a step that only one side has', () => {
    expect(failures('tool', { old: null }, { new: null }, [])).toEqual([
      'tool > old: the step has a stored answer, but did not run.',
      'tool > new: the step has no stored answer.',
    ]);
  });
});
