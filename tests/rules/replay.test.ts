import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { jobKinds } from '@/lib/api/job-kinds';
import { Transcript, type Answers, type Fields, type Json } from '../releases/replay/answers';
import { differences, failures, type Correction } from '../releases/replay/compare';
import changedSubstitutions from '../releases/replay/changed-substitutions.json';
import { scripts } from '../releases/replay/scripts';
import { answersFolder, storedAnswers, storedCorrections, versionOf } from '../releases/replay/stored';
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

  test('have a reason for each correction', () => {
    expect(storedCorrections().filter(({ script, reason }) => !recorded.includes(script) || !reason)).toEqual(
      [],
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

  test('accepts only the listed correction, and only while it is needed', () => {
    const listed: Correction = {
      script: 'tool',
      step: 'status',
      path: '$.exit',
      old: 0,
      new: 1,
      reason: 'Wrong.',
    };
    const failuresWith = (exit: number) =>
      failures('tool', { status: { exit: 0 } }, { status: { exit } }, [listed]);
    const unused = 'This correction matches no difference: tool > status > $.exit\n  old: 0\n  new: 1';
    expect(failuresWith(1)).toEqual([]);
    expect(failuresWith(0)).toEqual([unused]);
    expect(failuresWith(2)).toEqual(['tool > status > $.exit\n  old: 0\n  new: 2', unused]);
  });

  test('fails for a step that only one side has, even if it is listed', () => {
    const listed: Correction = { script: 'tool', step: 'new', path: '$', new: null, reason: 'New.' };
    expect(failures('tool', { old: null }, { new: null }, [listed])).toEqual([
      'tool > old: the step has a stored answer, but did not run.',
      'tool > new: the step has no stored answer.',
    ]);
  });

  // The file has three steps of `substitutions`, as both releases answered them.
  test('finds that 0.7.0 changed the meaning of substitutions', () => {
    const found = differences('substitutions', changedSubstitutions['0.6.0'], changedSubstitutions['0.7.0']);
    expect(found.map(({ step, path }) => `${step} ${path}`)).toEqual([
      'sync yaml-quoted-number $.tree[0].data',
      'sync properties-colon $.tree[0].data',
    ]);
  });
});
