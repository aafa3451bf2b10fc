import { screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type ShownNode, useShownNode } from '@/components/node/use-shown-node';
import { openAcl } from '@/lib/protocol/data';
import { pagePaths } from '@/lib/queries/paths';
import { pageScene } from '../../support/dom/page-scene';

const { scene, open } = pageScene('errors');

function Pane({ onRender }: { readonly onRender: (shown: ShownNode) => void }) {
  const shown = useShownNode('errors', '/later');
  onRender(shown);
  const state = shown.gone ? 'missing' : (shown.node?.path ?? 'loading');
  return (
    <button type="button" disabled={shown.query.isFetching} onClick={() => void shown.query.refetch()}>
      {state}
    </button>
  );
}

test('a missing znode stays missing during a refresh, and opens when another client creates it', async () => {
  const renders: ShownNode[] = [];
  const user = open(pagePaths.tree('errors', '/later'), <Pane onRender={(one) => renders.push(one)} />);
  const refresh = await screen.findByRole<HTMLButtonElement>('button', { name: 'missing' });
  await waitFor(() => expect(refresh.disabled).toBe(false));
  const reads = renders.splice(0).at(-1)!.query.errorUpdateCount;
  await user.click(refresh);
  await waitFor(() => expect(renders.some(({ query }) => query.errorUpdateCount > reads)).toBe(true));
  await scene.client.create('/later', null, openAcl, 'persistent');
  await screen.findByRole('button', { name: '/later' });
  expect(renders.filter(({ gone, node }) => !gone && node === undefined)).toHaveLength(0);
});
