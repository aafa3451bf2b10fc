import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { AclChange } from '@/components/ui/acl-change';
import type { NodeImage } from '@/lib/api/changes';
import type { PermissionName } from '@/lib/api/common';
import { renderComponent } from '../support/dom/render';

const image = (id: string, ...permissions: PermissionName[]) =>
  ({ acl: [{ scheme: id === 'anyone' ? 'world' : 'digest', id, permissions }] }) as NodeImage;

test.each([
  [['Everyone loses Write'], image('anyone', 'READ', 'WRITE'), image('anyone', 'READ')],
  [['User a:old loses Read', 'User a:new gains Read'], image('a:old', 'READ'), image('a:new', 'READ')],
  [['User a loses Admin'], image('a:hash', 'READ', 'ADMIN'), image('a:x', 'READ')],
  [['Everyone has Read'], null, image('anyone', 'READ')],
  [['Everyone had Read'], image('anyone', 'READ'), { acl: null } as NodeImage],
])('a change of an ACL reads %j', async (sentences, before, after) => {
  renderComponent(<AclChange before={before} after={after} />);
  expect((await screen.findAllByRole('listitem')).map((item) => item.textContent)).toEqual(sentences);
});
