import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseEnsembleConfig } from '@/lib/services/core/probes/membership/ensemble-config';
import { advanceMemberRow, firstRow } from '@/lib/services/core/probes/readings/member-row';
import type { MemberSources } from '@/lib/services/core/probes/quorum/observations';
import { availabilityOf } from '@/lib/services/core/probes/quorum/quorum';
import { readingOf } from '@/lib/services/core/probes/readings/reading';
import { coverageOf, type MemberList } from '@/lib/services/ensemble/sessions/coverage';

/** A model knows which members an ensemble has, and which of them sent each list. Server 1 is the leader. */

const mostly = <Value>(usual: Value, ...others: Value[]) =>
  fc.oneof(
    { arbitrary: fc.constant(usual), weight: 7 },
    { arbitrary: fc.constantFrom(...others), weight: 1 },
  );

const worlds = fc
  .record({ voters: fc.constantFrom(3, 5), observers: fc.nat(2) })
  .chain(({ voters, observers }) => {
    const ids = Array.from({ length: voters + observers }, (_, index) => index + 1);
    const address = (id: number) =>
      fc.record({
        /** The member that answers the probes and `conf`. */
        id: fc.constant(id),
        /** A load balancer can pass the query to another one. */
        sender: fc.oneof(
          { arbitrary: fc.constant(id), weight: 20 },
          { arbitrary: fc.constantFrom(...ids), weight: 1 },
        ),
        state: mostly<MemberList['state']>('whole', 'whole', 'truncated', 'failed'),
        allowsConf: mostly(true, true, false),
      });
    return fc.record({
      ids: fc.constant(ids),
      voters: fc.constant(voters),
      hasConfig: fc.boolean(),
      allowsMntr: mostly(true, false),
      ownLearners: fc.nat(1),
      addresses: fc
        .oneof(
          fc.constant(ids),
          fc.subarray(ids, { minLength: 1 }),
          fc.array(fc.constantFrom(...ids), { minLength: 1 }),
        )
        .chain((listed) => fc.tuple(...listed.map(address))),
    });
  });
type World = typeof worlds extends fc.Arbitrary<infer Value> ? Value : never;

function judge({ ids, voters, hasConfig, allowsMntr, ownLearners, addresses }: World) {
  const lines = ids.map(
    (id) => `server.${id}=private${id}:2888:3888:${id > voters ? 'observer' : 'participant'}`,
  );
  const sources = addresses.map(({ id, allowsConf }, index): MemberSources => {
    const role = id === 1 ? 'leader' : id > voters ? 'observer' : 'follower';
    const counts = id === 1 &&
      allowsMntr && { learners: ids.length - 1 + ownLearners, syncedFollowers: voters - 1 };
    const reading = readingOf(
      { at: 1_000, probeMs: 1 },
      { up: true, role, source: 'srvr', fault: null, blindSpots: [], ...counts },
    );
    const report = {
      at: 1_000,
      serverId: `${id}`,
      membership: null,
      dropsAfterMs: null,
      maxClientCnxns: null,
      fingerprint: `${id}`,
    };
    return {
      member: { host: 'forwarded', port: index },
      row: advanceMemberRow(firstRow(`forwarded:${index}`, 0), reading).row,
      report: allowsConf ? report : undefined,
    };
  });
  const lists = addresses.map(({ state, sender }) => ({
    state,
    entries: state === 'failed' ? [] : [`client of ${sender}`],
  }));
  const config = hasConfig ? parseEnsembleConfig(lines.join('\n')) : null;
  return coverageOf(lists, availabilityOf(sources, config), ownLearners);
}

test('lists are complete only if every member sent all of its own, and always if that is evident', async () => {
  const seen = new Set<string>();
  const property = fc.property(worlds, (world) => {
    const { ids, addresses, hasConfig, allowsMntr } = world;
    const coverage = judge(world);
    seen.add(coverage);
    const wasRead = (id: number) => addresses.some(({ sender, state }) => sender === id && state === 'whole');
    const isEvident =
      (hasConfig || allowsMntr) &&
      addresses.every(
        ({ id, sender, state, allowsConf }) => id === sender && state === 'whole' && allowsConf,
      );
    if (!ids.every(wasRead)) expect(coverage).not.toBe('complete');
    else if (isEvident) expect(coverage).toBe('complete');
    expect(coverage === 'none').toBe(addresses.every(({ state }) => state === 'failed'));
  });
  await fc.assert(property, { numRuns: 600, seed: 71 });
  expect([...seen].sort()).toEqual(['complete', 'failed', 'none', 'unlisted', 'unverified']);
});
