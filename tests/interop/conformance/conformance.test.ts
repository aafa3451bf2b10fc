import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  startMember,
  type Member,
  type MemberKind,
  type MemberOptions,
  useNewestApache,
} from '../../support/member';
import { Stage } from '../../support/stage';
import { accessScenarios } from './access';
import { extendedOptions, extendedScenarios } from './extended';
import { frameScenarios } from './frames';
import { handshakeScenarios } from './handshake';
import { identityScenarios } from './identities';
import { nodeScenarios } from './nodes';
import { operationScenarios } from './operations';
import { pipelineScenarios } from './pipelines';
import { randomScenarios } from './random';
import { refusalScenarios } from './refusals';
import type { Scenario } from './scenario';
import { settingsGroups } from './settings';
import { transactionScenarios } from './transactions';
import { watchChangeScenarios } from './watch-changes';
import { watchScenarios } from './watches';
import { wordScenarios } from './words';

useNewestApache();

/**
 * Sends the same bytes to Apache's server and to ours. The replies must be the same, field by field and in the same
 * order.
 *
 * CONFORMANCE_AGAINST=apache compares Apache with itself, which shows whether a new scenario is deterministic enough to
 * compare.
 */
const other: MemberKind = process.env.CONFORMANCE_AGAINST === 'apache' ? 'apache' : 'zoodeck';

type Groups = Readonly<Record<string, readonly Scenario[]>>;

/**
 * Many scenarios run longer than a normal session timeout and the first container check. A session expiry or container
 * deletion would consume a zxid.
 */
const patient: MemberOptions = {
  config: { maxSessionTimeout: 600_000 },
  flags: ['-Dznode.container.checkIntervalMs=3600000'],
};
const patientGroups: Groups = {
  nodes: nodeScenarios,
  watches: watchScenarios,
  transactions: transactionScenarios,
  pipelines: pipelineScenarios,
  access: accessScenarios,
  operations: operationScenarios,
  refusals: refusalScenarios,
  frames: frameScenarios,
  'watch changes': watchChangeScenarios,
  identities: identityScenarios,
  conversations: randomScenarios,
};

/** The server options, each with the scenario groups that run in turn on one pair of servers. */
const pairs: readonly (readonly [MemberOptions | undefined, Groups])[] = [
  [undefined, { words: wordScenarios }],
  [undefined, { handshake: handshakeScenarios }],
  [patient, patientGroups],
  ...Object.entries(settingsGroups).map(
    ([name, { options, scenarios }]) => [options, { [name]: scenarios }] as const,
  ),
  [extendedOptions, { extended: extendedScenarios }],
];

async function play(member: Member, one: Scenario): Promise<string> {
  const stage = new Stage(member.port);
  try {
    await one.play(stage);
  } catch (error) {
    // The transcript so far shows where the conversation failed.
    stage.say(`broken off: ${String(error)}`);
  } finally {
    stage.leave();
  }
  return `${stage.lines.join('\n')}\n`;
}

const malformedReply = / < xid=\S+ zxid=(?:\+(\d+)|base) MARSHALLINGERROR/;
const zxidOf = (line: string | undefined): number | null => {
  const found = malformedReply.exec(line ?? '');
  return found === null ? null : Number(found[1] ?? 0);
};

/**
 * Rewrites our transcript as if a malformed write consumed no zxid. Apache's server gives such a write the zxid of the
 * previous one (docs/server/differences/requests.md).
 */
function withoutMalformed(text: string, expected: string): string {
  const theirs = expected.split('\n');
  const taken: number[] = [];
  const known = (zxid: number): number => zxid - taken.filter((one) => one <= zxid).length;
  for (const [index, line] of text.split('\n').entries()) {
    const own = zxidOf(line);
    const other = zxidOf(theirs[index]);
    if (own !== null && other !== null && known(own) === other + 1) taken.push(own);
  }
  return text.replaceAll(/(?<=zxid=)\+(\d+)/g, (_, digits) => {
    const distance = known(Number(digits));
    return distance === 0 ? 'base' : `+${distance}`;
  });
}

for (const [options, groups] of pairs) {
  describe(`our replies match Apache's: ${Object.keys(groups).join(', ')}`, () => {
    let apache: Member;
    let ours: Member;

    beforeAll(async () => {
      const members = (['apache', other] as const).map((kind) => startMember(kind, options));
      [apache, ours] = (await Promise.all(members)) as [Member, Member];
    });
    afterAll(async () => {
      await Promise.all([apache?.stop(), ours?.stop()]);
    });

    for (const [group, scenarios] of Object.entries(groups)) {
      test.each(scenarios)(`${group}: $name`, async (one) => {
        const [expected, actual] = await Promise.all([play(apache, one), play(ours, one)]);
        expect(expected).not.toContain('broken off');
        expect(withoutMalformed(actual, expected)).toBe(expected);
      });
    }
  });
}
