import { expect, test } from 'vitest';
import { sources } from '../support/sources';

// A zxid or session id does not fit in a JavaScript number: a rounded id refers to another session. They must stay
// bigint, and be strings in JSON. This rule searches the source text, so it misses a conversion hidden behind another
// name. The types (Zxid, SessionId) catch most of those.
const wide = /(zxid|session_?id|ephemeralowner|\bowner\b|\bsid\b)/i;
const conversion =
  /\b(?:Number|parseInt|parseFloat)\(([^()]*(?:\([^()]*\)[^()]*)*)\)|(?<![\w)\]'"`+])\+([a-z][\w.]*)/gi;

/** A safe conversion must give its reason on the previous line: `// not wide: …`. */
const granted = /\/\/ not wide: \S/;

function conversionsOf(text: string): string[] {
  const lines = text.split('\n');
  return lines.filter((line, index) => {
    if (granted.test(lines[index - 1] ?? '')) return false;
    return [...line.matchAll(conversion)].some((match) => wide.test(match[1] ?? match[2] ?? ''));
  });
}

test('no zxid or session id is converted to a number', () => {
  const wrong = sources(/^(app|components|lib|server)\/.*\.tsx?$/).flatMap(({ file, text }) =>
    conversionsOf(text).map((line) => `${file}: ${line.trim()}`),
  );
  expect(wrong).toEqual([]);
});

test('the rule detects unsafe conversions and ignores safe ones', () => {
  expect(conversionsOf('const a = Number(stat.czxid);')).toHaveLength(1);
  expect(conversionsOf('const a = Number(formatZxid(header.zxid));')).toHaveLength(1);
  expect(conversionsOf('const a = parseInt(sessionId, 16);')).toHaveLength(1);
  expect(conversionsOf('const a = +node.ephemeralOwner;')).toHaveLength(1);
  expect(conversionsOf('const a = Number(stat.version); // beside a zxid')).toHaveLength(0);
});
