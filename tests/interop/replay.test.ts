import { expect, test } from 'vitest';
import { storedReasons } from '../releases/reasons';
import { failures } from '../releases/replay/compare';
import { play } from '../releases/replay/scene';
import { scripts } from '../releases/replay/scripts';
import { storedAnswers, versionOf } from '../releases/replay/stored';
import { root } from '../support/member';

const release = versionOf(root);

test.each(Object.entries(scripts))(`the script %s gets the answers of ${release}`, async (name, script) => {
  const { answers, error } = await play(script, root);
  const stored = storedAnswers(release, name) ?? {};
  const found = script.newerThan === release ? [] : failures(name, stored, answers, storedReasons());
  expect.soft(found.length, `See "Replay" in docs/develop/testing.md.\n${found.join('\n')}\n`).toBe(0);
  if (error !== undefined) throw error;
});
