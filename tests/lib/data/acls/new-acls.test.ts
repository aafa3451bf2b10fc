import { expect, test } from 'vitest';
import { allPermissions, presets } from '@/lib/api/acl-rules';
import type { AclOptions } from '@/lib/api/job-requests';
import { NewAcls } from '@/lib/data/acls/new-acls';
import { Relatives, type Entries } from '@/lib/data/acls/relatives';
import { aclOf } from '@/lib/protocol/acl';

const user = (id: string): Entries => [{ scheme: 'sasl', id, permissions: [...allPermissions] }];

/** Decides for a new child of a parent that has these ACLs in the source and the target. */
function decide(own: Entries, source: Entries, target: Entries, options: AclOptions) {
  const relatives = new Relatives('parentsFirst');
  relatives.addShared('/app', aclOf(source), aclOf(target));
  const nearest = () => ({ path: '/app', acl: target });
  return new NewAcls('elsewhere', options, { nearest, relatives: () => relatives }).decide('/app/new', own);
}

test('the answer "source" opens no znode below a protected parent, unless that is asked for too', async () => {
  const answered = (options: AclOptions) => decide(presets.open, user('test'), user('live'), options);
  expect(await answered({})).toMatchObject({ acl: null, question: 'noRelative' });
  expect((await answered({ newAcl: 'source' })).acl).toEqual(user('live'));
  expect((await answered({ newAcl: 'source', parentAcl: false })).acl).toEqual(presets.open);
});

test('an answer that opens a protected znode is marked for the review', async () => {
  const answered = (newAcl: AclOptions['newAcl']) =>
    decide(user('test'), presets.open, presets.open, { newAcl });
  expect(await answered('parent')).toMatchObject({ acl: presets.open, opens: true });
  expect(await answered([...user('live')])).toMatchObject({ acl: user('live'), opens: false });
});
