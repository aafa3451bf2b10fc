import { describe, test } from 'vitest';
import { readers } from '../compare/generated/readers';
import { checkFieldEdits } from './generated/check-fields';
import { checkTypedYaml } from './generated/check-typed';

describe('generated edits', { timeout: 3_600_000 }, () => {
  // Only the first reader of JSON accepts comments.
  test('an edit of json changes only its field', () =>
    checkFieldEdits('json', (dialect) => [readers.json[dialect === 'JSON' ? 1 : 0]!]));

  test.each(['yaml', 'properties'] as const)('an edit of %s changes only its field', (shape) =>
    checkFieldEdits(shape, () => readers[shape]),
  );

  test('YAML is read as it was typed, after a merge and a sync too', () => checkTypedYaml(readers.yaml));
});
