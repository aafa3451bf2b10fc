import { expect, test } from 'vitest';
import { sources } from '../support/sources';

// The UI uses one style for each kind of element, and one word for each concept.

const pages = sources(/^(app|components)\/.*\.tsx?$/);
const filesWith = (pattern: RegExp, allowed: RegExp): string[] =>
  pages.filter(({ file, text }) => !allowed.test(file) && pattern.test(text)).map(({ file }) => file);

test('links have one style', () => {
  expect(filesWith(/["' ](hover:)?underline["' ]/, /terms\/term\.tsx/)).toEqual([]);
});

test('times have one format', () => {
  expect(filesWith(/<time\b/, /^components\/ui\/time\.tsx$/)).toEqual([]);
});

test('paths are shown by ReadablePath or useReadablePath, except in the terminal', () => {
  const stored = /(<VisibleText text=\{|visibleName\(|detail: )[\w.]*\bpath(\}|\)| \})|>\{[\w.]*\bpath\}</;
  // The API's page shows the paths of routes.
  expect(filesWith(stored, /^components\/(ui\/readable-path|terminal\/|api-docs\/)/)).toEqual([]);
});

test('Chinese has one word for each concept', () => {
  // The palette's keywords in frame.ts are synonyms on purpose.
  const texts = sources(/^lib\/i18n\/(terms\/)?zh-CN\/(?!frame\.ts).*\.ts$/);
  const synonyms =
    /(?<=\p{sc=Han} )znode\b|\bznode(?= \p{sc=Han})|监视|领导者|跟随者|观察者|遮盖|显示详情|你/gu;
  const found = texts.flatMap(({ file, text }) =>
    (text.match(synonyms) ?? []).map((word) => `${file}: ${word}`),
  );
  expect(found).toEqual([]);
});
