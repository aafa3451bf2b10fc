import { describe, expect, test } from 'vitest';
import { fourLetterWords } from '@/lib/api/four-letter-words';
import { locales } from '@/lib/i18n/locale';
import { texts as en } from '@/lib/i18n/terms/en';
import { allTerms, findTerms, piecesOf } from '@/lib/i18n/terms/explain';
import { termSummaryOf } from '@/lib/i18n/terms/sentence';
import { termOfSetting } from '@/lib/i18n/terms/terms';
import { texts as zhCN } from '@/lib/i18n/terms/zh-CN';

const languages = { en, 'zh-CN': zhCN };

test('both languages explain the same terms', () => {
  const ids = (texts: typeof en) => allTerms(texts).flatMap(({ terms }) => terms.map(({ id }) => id));
  expect(ids(zhCN)).toEqual(ids(en));
  expect(new Set(ids(en)).size).toBe(ids(en).length);
  expect(ids(en)).toEqual(expect.arrayContaining(fourLetterWords.map((word) => `4lw.${word}`)));
});

describe.each(locales)('in %s', (locale) => {
  const texts = languages[locale];
  const groups = allTerms(texts);
  const terms = groups.flatMap((group) => group.terms);

  test('each term has a one-sentence summary and an explanation of two to six paragraphs', () => {
    const wrong = terms.filter(({ sentence, more, setting }) => {
      // A setting's details appear in a separate list, which counts as one paragraph.
      const paragraphs = more.length + (setting === null ? 0 : 1);
      return !/[.。]$/.test(sentence) || sentence.length > 200 || paragraphs < 2 || paragraphs > 6;
    });
    expect(wrong.map(({ id }) => id)).toEqual([]);
  });

  test('each link points to an existing term', () => {
    const known = new Set(terms.map(({ id }) => id));
    const links = terms.flatMap(({ related, more }) => [
      ...related,
      ...more.flatMap((paragraph) => piecesOf(texts, paragraph).flatMap(({ term }) => term ?? [])),
    ]);
    expect(links.length).toBeGreaterThan(500);
    expect(links.filter((id) => !known.has(id))).toEqual([]);
  });

  test('backticks are balanced, and every summary is non-empty plain text', () => {
    const paragraphs = terms.flatMap(({ sentence, more }) => [sentence, ...more]);
    expect(paragraphs.filter((text) => text.split('`').length % 2 === 0)).toEqual([]);
    const sentences = terms.map(({ id }) => termSummaryOf(texts, id));
    expect(sentences.filter((text) => text === '' || text.includes('`'))).toEqual([]);
  });
});

test('no Chinese paragraph is left in English', () => {
  const paragraphs = allTerms(zhCN).flatMap(({ terms }) =>
    terms.flatMap(({ sentence, more }) => [sentence, ...more]),
  );
  expect(paragraphs.filter((text) => !/[\u4e00-\u9fff]/.test(text))).toEqual([]);
});

test('setting and command names in code spans become links, also with a value or number', () => {
  const pieces = piecesOf(en, 'Set `tickTime=2000`, run `srvr`, and look at `server.3` in `myid`.');
  expect(pieces.filter(({ isCode }) => isCode).map(({ term }) => term)).toEqual([
    'cfg.tickTime',
    '4lw.srvr',
    'cfg.server.N',
    null,
  ]);
});

test('search ranks name matches first, and returns all terms for an empty query', () => {
  const groups = allTerms(en);
  const names = (typed: string) =>
    findTerms(groups, typed).flatMap(({ terms }) => terms.map(({ name }) => name));
  expect(findTerms(groups, ' ')).toBe(groups);
  expect(names('ZXID')[0]).toBe('Zxid');
  expect(names('ticktime')[0]).toBe('tickTime');
  expect(names('optimistic lock')).toEqual(['Version']);
  expect(names('no such word')).toEqual([]);
});

test.each([
  ['节点', 'znode'],
  ['znode', 'znode'],
  ['监听', 'watch'],
  ['watch', 'watch'],
  ['多数派', 'quorum'],
  ['法定人数', 'quorum'],
  ['成员', 'ensemble'],
  ['单机服务器', 'standalone'],
  ['服务器编号', 'serverId'],
])('the Chinese search for %s finds the term %s first', (typed, id) => {
  expect(findTerms(allTerms(zhCN), typed)[0]?.terms[0]?.id).toBe(id);
});

test.each([
  ['tickTime', 'cfg.tickTime'],
  ['zookeeper.snapCount', 'cfg.snapCount'],
  ['server.12', 'cfg.server.N'],
  ['authProvider.sasl', 'cfg.authProvider.N'],
  ['ssl.quorum.keyStore.location', 'cfg.ssl.keyStore.location'],
  ['metricsProvider.ssl.need.client.auth', 'cfg.metricsProvider.ssl.need.client.auth'],
  ['dataDirSize', 'cfg.dataDir'],
  ['java.version', null],
  ['constructor', null],
])('maps the setting %s to the term %s', (name, term) => {
  expect(termOfSetting(name)).toBe(term);
});
