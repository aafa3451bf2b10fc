import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import { areDisjoint, parseEnsembleConfig } from '@/lib/services/core/probes/membership/ensemble-config';
import type { TestedMember } from './member-test';

type Tested = Pick<TestedMember, 'config'> & { readonly view: Pick<TestedMember['view'], 'member' | 'role'> };

const namesOf = (tested: readonly Pick<Tested, 'view'>[]): string =>
  tested.map(({ view }) => view.member).join(', ');

/** Explains why the tested addresses do not seem to be different members of one ensemble. */
export function mismatchesOf(tested: readonly Tested[]): LocalizedText[] {
  const withRole = (role: string) => tested.filter(({ view }) => view.role === role);
  const alone = withRole('standalone');
  if (alone.length > 0 && tested.length > 1)
    return [localize('connectionTest.mismatch.standalone', { members: namesOf(alone), count: alone.length })];
  const known = tested.flatMap(({ view, config }) => {
    const lines = parseEnsembleConfig(config?.text ?? '');
    return lines === null ? [] : [{ view, lines, id: config!.serverId }];
  });
  const foreign = known.filter(({ lines }) => areDisjoint(known[0]!.lines, lines));
  if (foreign.length > 0)
    return [
      localize('connectionTest.mismatch.servers', {
        member: known[0]!.view.member,
        others: namesOf(foreign),
      }),
    ];
  // A session id has room for only one byte of the member's id.
  const identified = known.filter(
    ({ lines, id }) =>
      lines.servers.every((server) => Number(server.id) < 256) &&
      lines.servers.some((server) => server.id === id),
  );
  const twins = [...Map.groupBy(identified, ({ id }) => id)].filter(([, same]) => same.length > 1);
  if (twins.length > 0)
    return twins.map(([id, same]) =>
      localize('connectionTest.mismatch.sameId', { members: namesOf(same), id }),
    );
  const leaders = withRole('leader');
  return leaders.length > 1
    ? [localize('connectionTest.mismatch.leaders', { members: namesOf(leaders) })]
    : [];
}
