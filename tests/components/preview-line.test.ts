import { expect, test } from 'vitest';
import { previewLine } from '@/components/node/children/cell-value';

test.each([
  ['{\n  "a": [\n    1\n  ]\n}\n', '{ "a": [ 1 ] }'],
  ['\uFEFF[\r\n\t"a  b\\n"\r\n]', '[ "a  b\\n" ]'],
  ['[main]\nport=1', '[main]↵port=1'],
  ['a: 1\r\nb: 2', 'a: 1↵b: 2'],
  ['8080\n', '8080↵'],
])('the preview of %j is %j', (text, line) => {
  expect(previewLine(text)).toBe(line);
});
