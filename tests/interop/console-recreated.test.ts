import { test } from 'vitest';
import { startMember } from '../support/member';
import { checkAgainstModel, recreationScene } from '../support/recreated-znodes';

const scene = recreationScene(() => startMember('apache'));

test('on an Apache member, no write reaches a recreated znode without being reported', () =>
  checkAgainstModel(scene));
