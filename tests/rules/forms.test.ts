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
  const texts = sources(/^lib\/(lenses\/|i18n\/(terms\/)?zh-CN\/(?!frame\.ts)).*\.ts$/);
  const avoided = [
    '成员',
    '法定人数',
    '摘要',
    '凭据',
    '凭证',
    '应答',
    '缺席',
    '监视',
    '领导者',
    '跟随者',
    '观察者',
    '创建子节点',
    '创建副本',
    '连接字符串',
    '遮盖',
    '显示详情',
    '你',
  ];
  const synonyms = new RegExp(
    `(?<=\\p{sc=Han} )znode\\b|\\bznode(?= \\p{sc=Han})|${avoided.join('|')}`,
    'gu',
  );
  const found = texts.flatMap(({ file, text }) =>
    (text.match(synonyms) ?? []).map((word) => `${file}: ${word}`),
  );
  // The glossary names these once, so that its search finds them.
  expect(found.sort()).toEqual(
    ['成员', '法定人数'].map((word) => `lib/i18n/terms/zh-CN/ensemble.ts: ${word}`),
  );
});
