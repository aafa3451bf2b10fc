import { skipToken, type Query, type QueryClient } from '@tanstack/react-query';
import { Listeners } from '@/lib/base/store';

/** A new mask or a declared encoding changes how values are shown, although no znode has changed. */

const listeners = new Listeners();

/** For values that are kept outside the query cache. */
export const onValuesOutdated = listeners.subscribe;

const readsOfCluster = /^(node|nodeAt|advice)$|^GET clusters\/|\/checks\/preview$/;
/** These have no values, and the console refuses the results of its runs after a change of masks. */
const withoutValues = /\/(sizes|acl-scans|exports|metrics)(\/|$)/;

function mayHaveValues({ queryKey: [name], options }: Query): boolean {
  return (
    options.queryFn !== skipToken && readsOfCluster.test(String(name)) && !withoutValues.test(String(name))
  );
}

/** The page stays in place meanwhile, so that open dialogs keep their input. */
export async function readValuesAgain(client: QueryClient): Promise<void> {
  listeners.notify();
  const filter = { predicate: mayHaveValues };
  // A running request may have been answered before the change.
  await client.cancelQueries(filter);
  await Promise.all([
    client.resetQueries({ ...filter, type: 'inactive' }),
    ...client
      .getQueryCache()
      .findAll({ ...filter, type: 'active' })
      .map(async (query): Promise<void> => {
        await client.invalidateQueries({ predicate: (one) => one === query });
        if (query.state.status === 'error') query.setState({ data: undefined });
      }),
  ]);
}
