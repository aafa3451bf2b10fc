import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Page } from 'playwright-core';
import { describeMatrix } from '../support/extended';
import { memberKinds, type MemberKind } from '../support/member';
import { until } from '../support/wait';
import { beginEdit, pageUrl, replaceValue, valueText } from './pages';
import { sharedScene, type Scene } from './scene';

// Tests browsing and editing znodes in the browser, against Apache's server and ours.
let scene: Scene;
beforeAll(async () => {
  scene = await sharedScene();
});
afterAll(async () => {
  await scene?.stop();
});

/** Runs `work` in a new page, and fails on any unexpected browser error. */
async function inPage(work: (page: Page) => Promise<void>, expected: readonly RegExp[] = []): Promise<void> {
  const { page, faults, close } = await scene.open({}, expected);
  try {
    await work(page);
    expect(faults).toEqual([]);
  } finally {
    await close();
  }
}

function row(page: Page, name: string) {
  return page.getByRole('treeitem').filter({ hasText: new RegExp(`^${name}`) });
}

function open(page: Page, kind: MemberKind, path: string) {
  return page.goto(pageUrl(scene.console.url, kind, 'tree', path));
}

test('navigation to another page completes even if the tree updates its URL meanwhile', async () => {
  await scene.writers.zoodeck.create('/leaving', '');
  await scene.writers.zoodeck.create('/leaving/child', '');
  await inPage(async (page) => {
    await open(page, 'zoodeck', '/');
    await row(page, 'leaving').waitFor();
    let answer = (): void => undefined;
    const answered = new Promise<void>((resolve) => (answer = resolve));
    await page.route(/\/changes\?/, async (route) => {
      await answered;
      await route.continue();
    });
    const asked = page.waitForRequest(/\/changes\?/);
    await page.getByRole('link', { name: 'Changes', exact: true }).click();
    await asked;
    await row(page, 'leaving').locator('[data-chevron]').click();
    await row(page, 'child').waitFor();
    // The expanded znodes are written to the URL in the next event loop turns.
    await page.evaluate(
      () => new Promise<void>((done) => requestAnimationFrame(() => setTimeout(() => setTimeout(done)))),
    );
    answer();
    await page.waitForURL(/\/changes$/);
  });
});

test('selecting a znode just before leaving does not cancel the navigation, and Back returns to it', async () => {
  await scene.writers.zoodeck.create('/chosen', 'x');
  await inPage(async (page) => {
    await open(page, 'zoodeck', '/');
    await row(page, 'chosen').waitFor();
    const link = await page.getByRole('link', { name: 'Changes', exact: true }).elementHandle();
    // Both clicks happen in one event loop turn. The selection is written to the URL in a later one.
    await row(page, 'chosen').evaluate((item, to) => {
      (item as HTMLElement).click();
      (to as HTMLElement).click();
    }, link);
    await page.waitForURL(/\/changes$/);
    await page.goBack();
    await page.getByRole('region', { name: '/chosen' }).waitFor();
  });
});

describeMatrix(memberKinds, { extended: ['zoodeck'] })('against %s', (kind) => {
  const writer = () => scene.writers[kind];

  test('the tree can be navigated by keyboard only', async () => {
    await writer().create('/walk', 'top');
    for (const name of ['a', 'b', 'c']) await writer().create(`/walk/${name}`, name);
    await inPage(async (page) => {
      await open(page, kind, '/');
      await row(page, 'walk').waitFor();
      await page.getByRole('tree').focus();
      await page.keyboard.press('Home');
      await page.keyboard.type('walk');
      await page.keyboard.press('ArrowRight');
      await row(page, 'b').waitFor();
      await page.keyboard.press('ArrowRight');
      await page.keyboard.press('ArrowDown');
      await page.waitForURL(/path=(%2F|\/)walk(%2F|\/)b/);
      await valueText(page, '/walk/b').waitFor();
      const outlined = await row(page, 'b').evaluate((element) => getComputedStyle(element).outlineStyle);
      expect(outlined).toBe('solid');
      expect(await row(page, 'b').getAttribute('aria-selected')).toBe('true');
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('ArrowLeft');
      await row(page, 'b').waitFor({ state: 'detached' });
    });
  });

  test('a znode without data opens on its children, whose subtrees are measured and sorted', async () => {
    for (const path of ['/sizes', '/sizes/few', '/sizes/many', '/sizes/many/one', '/sizes/many/two'])
      await writer().create(path, path.endsWith('/two') ? 'x'.repeat(2_048) : '');
    await inPage(async (page) => {
      await open(page, kind, '/sizes');
      await page.getByRole('button', { name: 'Subtree sizes' }).click();
      await page.getByRole('menuitem', { name: 'Measure subtrees' }).click();
      await page.getByText('5 znodes with 2 KiB. New in the last 24 hours: 5 with 2 KiB.').waitFor();
      await page.getByRole('button', { name: 'All below' }).click();
      await page.getByRole('button', { name: 'All below' }).click();
      const table = page.getByRole('grid', { name: 'Children' });
      await table.getByRole('row').nth(1).getByRole('button', { name: 'many' }).waitFor();
      expect(await table.getByRole('row').nth(1).innerText()).toMatch(/3\s+2 KiB\s+3/);
    });
  });

  test('the row menu, value menu and review open by keyboard, and focus moves to the next control', async () => {
    await writer().create('/keys', '{"a":1}');
    await inPage(async (page) => {
      await open(page, kind, '/keys');
      await valueText(page, '/keys').waitFor();
      const tree = page.getByRole('tree');
      await tree.focus();
      await page.keyboard.press('Shift+F10');
      await page.getByRole('menuitem', { name: 'Copy path' }).waitFor();
      await page.keyboard.press('Escape');
      await until('focus in the tree', async () =>
        (await tree.evaluate((element) => element === document.activeElement)) ? true : undefined,
      );
      const valueMenu = page.getByRole('button', { name: 'More value actions' });
      await valueMenu.focus();
      await page.keyboard.press('Enter');
      await page.getByRole('menuitem', { name: 'Show as' }).waitFor();
      await page.keyboard.press('Escape');
      await until('focus on the menu’s button', async () =>
        (await valueMenu.evaluate((element) => element === document.activeElement)) ? true : undefined,
      );
      await beginEdit(page, '/keys');
      for (const key of ['Control+End', 'ArrowUp', 'End', '0']) await page.keyboard.press(key);
      await page.keyboard.press('Control+s');
      const save = page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true });
      await until('focus on saving', async () =>
        (await save.evaluate((element) => element === document.activeElement)) ? true : undefined,
      );
      await page.keyboard.press('Enter');
      await page.getByText('Saved as version 1').waitFor();
    });
    expect(await writer().data('/keys')).toEqual({ text: '{"a":10}', version: 1 });
  });

  test('an ACL is changed, and a change that would lock the console out is blocked', async () => {
    await writer().create('/acl', 'x');
    await inPage(
      async (page) => {
        await open(page, kind, '/acl');
        await page.getByRole('tab', { name: 'ACL' }).click();
        await page.getByRole('checkbox', { name: 'Write' }).click();
        await page.getByRole('button', { name: 'Review and save' }).click();
        await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
        await until('the ACL', async () =>
          (await writer().acl('/acl'))[0]?.perms === 29 ? true : undefined,
        );
        await page.getByRole('checkbox', { name: 'Admin' }).click();
        await page.getByRole('button', { name: 'Review and save' }).click();
        await page.getByText('This would lock the console out').waitFor();
      },
      [/4\d\d/],
    );
    expect((await writer().acl('/acl'))[0]?.perms).toBe(29);
  });

  test('other clients’ changes appear without a reload', async () => {
    await writer().create('/live', 'before');
    await inPage(
      async (page) => {
        await open(page, kind, '/live');
        await page.getByText('before', { exact: true }).waitFor();
        await writer().set('/live', 'after');
        await page.getByText('after', { exact: true }).waitFor();
        await writer().create('/live/newcomer');
        await page.getByRole('tab', { name: /Children/ }).click();
        await page.getByText('newcomer').first().waitFor();
        await writer().remove('/live/newcomer');
        await writer().remove('/live');
        await page.getByText('This znode no longer exists').waitFor();
      },
      [/404/],
    );
  });
});

// tests/interop/console-znodes.test.ts tests these routes on both servers.
describe('against Apache’s server', () => {
  const kind = 'apache';
  const writer = () => scene.writers[kind];

  test('a value is edited, compared and saved with its version checked', async () => {
    await writer().create('/edit', 'first text');
    await inPage(async (page) => {
      await open(page, kind, '/edit');
      await replaceValue(page, '/edit', 'second text');
      await page.getByRole('button', { name: 'Review and save' }).click();
      const dialog = page.getByRole('dialog');
      await dialog.getByText('first text').first().waitFor();
      await dialog.getByText('second text').first().waitFor();
      await dialog.getByRole('button', { name: 'Save', exact: true }).click();
      await page.getByText('Saved as version 1').waitFor();
    });
    expect(await writer().data('/edit')).toEqual({ text: 'second text', version: 1 });
  });

  test('a conflict shows the base and both versions, and writes nothing until the user chooses', async () => {
    await writer().create('/conflict', 'base text');
    await inPage(
      async (page) => {
        await open(page, kind, '/conflict');
        await replaceValue(page, '/conflict', 'my text');
        await page.getByRole('button', { name: 'Review and save' }).click();
        const dialog = page.getByRole('dialog');
        await dialog.getByText('Save conflict?').waitFor();
        await writer().set('/conflict', 'their text');
        await dialog.getByRole('button', { name: 'Save', exact: true }).click();
        await dialog.getByText('The znode changed while you were editing').waitFor();
        for (const text of ['base text', 'their text', 'my text']) {
          await page.getByRole('dialog').getByText(text).first().waitFor();
        }
        expect(await writer().data('/conflict')).toEqual({ text: 'their text', version: 1 });
        await page.getByRole('button', { name: 'Overwrite theirs' }).click();
        await page.getByText('Saved as version 2').waitFor();
      },
      [/409/],
    );
    expect(await writer().data('/conflict')).toEqual({ text: 'my text', version: 2 });
  });

  test('a znode is created and a subtree deleted', async () => {
    await writer().create('/parent');
    await inPage(
      async (page) => {
        await open(page, kind, '/parent');
        await page.getByRole('button', { name: 'Create child' }).first().click();
        const dialog = page.getByRole('dialog');
        await dialog.getByLabel('Name').fill('made');
        await dialog.getByRole('textbox', { name: 'Value' }).fill('by hand');
        await dialog.getByRole('button', { name: 'Create', exact: true }).click();
        await page.getByText('Created /parent/made').waitFor();
        expect((await writer().data('/parent/made')).text).toBe('by hand');
        await open(page, kind, '/parent');
        await page.getByRole('button', { name: 'More actions' }).click();
        await page.getByRole('menuitem', { name: /^Delete/ }).click();
        await page.getByText('This deletes 2 znodes').waitFor();
        await page.getByRole('button', { name: 'Delete 2 znodes' }).click();
        await until('deleted', async () => ((await writer().exists('/parent')) ? undefined : true));
      },
      [/404/],
    );
  });

  test('reports a missing znode and an invalid path', async () => {
    await inPage(
      async (page) => {
        await open(page, kind, '/no/such/znode');
        await page.getByText('There is no znode at this path').waitFor();
        await open(page, kind, 'no-path');
        await page.getByText('This is not a valid znode path').waitFor();
        // The path bar shows the whole text so that it can be corrected there. Retrying would not help.
        await page.getByRole('navigation', { name: 'Path' }).getByText('no-path', { exact: true }).waitFor();
        expect(await page.getByRole('button', { name: 'Try again' }).count()).toBe(0);
      },
      [/4\d\d/],
    );
  });
});
