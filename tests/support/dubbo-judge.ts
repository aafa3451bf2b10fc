import { requestIn } from '@/components/layout/dubbo-errors';
import { verdictStates, type VerdictReason } from '@/lib/api/applications/dubbo-verdicts';
import { parameterOf } from '@/lib/lenses/dubbo/entries';
import type { Reference } from '@/lib/lenses/dubbo/matching';
import { readService, type Service } from '@/lib/lenses/dubbo/service';
import type { ReferenceVerdict } from '@/lib/lenses/dubbo/verdict';
import { Reading } from '@/lib/lenses/reading';
import { seenIn, TreeLook, type Tree } from './lens-tree';
import type { Call, Cause } from './lens-trees/dubbo-calls';

/** Compares the console's answers with the calls of real Dubbo consumers. */

/** The reasons that name a cause. */
const naming: Record<Cause, readonly VerdictReason[]> = {
  version: ['mismatch', 'mayReject'],
  group: ['mismatch', 'mayReject'],
  classifier: ['mismatch'],
  protocol: ['mismatch'],
  none: ['none'],
  disabled: ['disabled'],
  level: ['level'],
  mapping: ['mapping', 'providedBy'],
  revision: ['revision'],
  notExported: ['notExported'],
  registry: ['otherFolder'],
  route: ['route'],
};

function namesCause(
  cause: Cause,
  { reason, differences }: ReferenceVerdict,
  { elsewhere }: Service,
): boolean {
  if (cause === 'registry' && reason === 'none')
    return elsewhere.some(({ isMatching }) => isMatching !== false);
  const hasField = differences.length === 0 || differences.some(({ field }) => field === cause);
  return naming[cause].includes(reason) && hasField;
}

/** Whether the cause is among those that the page says ZooKeeper cannot show, or in a rule that it links to. */
function admitsCause(
  { cause, step, release, protocol }: Call,
  { reason }: ReferenceVerdict,
  { rules }: Service,
): boolean {
  const hasRule = (wanted: string): boolean => rules.some(({ kind }) => kind === wanted);
  switch (cause) {
    case 'level':
      return step !== '' && (!step.endsWith('ZooKeeper') || hasRule('migration'));
    case 'route':
      return hasRule('route');
    case 'disabled':
      return reason === 'notStored' || hasRule('override');
    case 'protocol':
      // Dubbo 2 has no library for Triple.
      return reason === 'notStored' || (release.startsWith('2.') && protocol !== 'dubbo');
    default:
      return reason === 'notStored' && ['version', 'group', 'notExported'].includes(cause!);
  }
}

/** What a user pastes: the error, or else the key. */
function askedBy({ error, version, group, protocol, release }: Call): Reference {
  const pasted = requestIn(error ?? '') ?? { version, group, protocol, release };
  return { providedBy: '', ...pasted, classifier: '' };
}

async function answerFor(look: TreeLook, registries: readonly string[], call: Call): Promise<Service> {
  const { root, application } = call;
  const question = { root, encoded: encodeURIComponent(call.interface), asked: askedBy(call), application };
  return (await readService(new Reading(look).reader(), { ...question, registries, host: '' }))!;
}

/** Returns a line for each call that the console contradicts, or whose failure it neither explains nor admits. */
export async function disagreements(tree: Tree, calls: readonly Call[]): Promise<string[]> {
  const look = new TreeLook(tree);
  const reports = (await seenIn(look)).filter(({ directory }) => directory !== undefined);
  const lines: string[] = [];
  for (const call of calls) {
    const service = await answerFor(
      look,
      reports.map(({ root }) => root),
      call,
    );
    const { own } = service;
    const isOwn = (one: (typeof own.consumers)[number]): boolean =>
      parameterOf(one, 'application') === call.application;
    const demand = own.demands.find(({ consumers }) => consumers.some(isOwn));
    // Its znode shows more than its error, and the page has both answers.
    const verdict = demand?.verdict ?? service.asked!.verdict;
    const isUnserved = (one: ReferenceVerdict): boolean => verdictStates[one.reason] === 'unserved';
    const agrees =
      call.cause === null
        ? !isUnserved(
            own.consumers.some(isOwn) && demand === undefined
              ? { ...verdict, reason: 'byInterface' }
              : verdict,
          )
        : namesCause(call.cause, verdict, service) ||
          (!isUnserved(verdict) && admitsCause(call, verdict, service));
    const listed = reports
      .find(({ root }) => root === call.root)
      ?.directory!.interfaces.find(({ name }) => name === own.name);
    const isListedRight =
      demand === undefined ||
      !isUnserved(verdict) ||
      verdict.reason === 'route' ||
      listed?.isUnserved === true;
    if (!agrees || !isListedRight)
      lines.push(
        `${call.scene}, from ${call.application} (${call.release}): ${call.cause ?? 'succeeds'}, but ${verdict.reason}`,
      );
  }
  return lines;
}
