import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LocalizedText } from '../lens';
import { counted, figure, listSome, shorten, shownNames } from '../phrases';
import { parameterOf } from './entries';
import { interfacesByApplication, stoppedOwnersOf, unmetDemands } from './owners';
import type { Owners, Ownership } from './ownership';
import type { Demand, Interface } from './read-interface';

/** Reports each application that has no provider although consumers need it, with all its interfaces in one finding. */

/** Consumers that ask for the same, with their interface. */
export interface Need {
  readonly of: Interface;
  readonly demand: Demand;
}

export const noProvider = say('has no provider', '没有提供者');
export const noEnabledProvider = say('has no enabled provider', '没有已启用的提供者');

/** A process has a znode for each interface, and several processes can share an address. */
export function consumerCount(needs: readonly Need[]): number {
  const processes = needs.flatMap(({ demand }) =>
    demand.consumers.map((one) => `${one.address} ${parameterOf(one, 'application')}`),
  );
  const counts = [...Map.groupBy(needs, ({ of }) => of).values()].map((own) =>
    own.reduce((sum, { demand }) => sum + demand.consumers.length, 0),
  );
  return counts.reduce((most, count) => Math.max(most, count), new Set(processes).size);
}

export const interfacesIn = (needs: readonly Need[]): Interface[] => [...new Set(needs.map(({ of }) => of))];

/** `total` is the number of all interfaces of the application. */
export function effectOf(needs: readonly Need[], total: number | null): LocalizedText {
  const count = consumerCount(needs);
  const interfaces = interfacesIn(needs);
  const who = say(counted(count, 'consumer needs', 'consumers need'), `${figure(count).zh} 个消费者依赖`);
  const name = shorten(interfaces[0]!.name, 200);
  if (interfaces.length === 1) return say(`${who.en} ${name}`, `${who.zh} ${name}`);
  const { en, zh } = figure(interfaces.length);
  const what = interfaces.length === total ? `its ${en} interfaces` : `${en} of its interfaces`;
  return say(`${who.en} ${what}`, `${who.zh}它的 ${zh} 个接口`);
}

export const sentenceOf = (name: string, verdict: LocalizedText, effect: LocalizedText): LocalizedText =>
  say(
    `${shorten(name, 200)} ${verdict.en}. ${effect.en}`,
    `${shorten(name, 200)} ${verdict.zh}。${effect.zh}`,
  );

const startAdvice = say('Start the application, and read its log.', '请启动应用，并查看日志。');
export const enableAdvice = say(
  'All its matching providers are disabled. Enable one.',
  '匹配的提供者已全部禁用，请至少启用一个。',
);

/** For a role that may not read the application's name. */
function unnamedSentenceOf(interfaces: readonly Interface[], verdict: LocalizedText): LocalizedText {
  const names = listSome(interfaces.map(({ name }) => name));
  const { length } = interfaces;
  return say(
    `${names.en} ${length === 1 ? verdict.en : verdict.en.replace('has', 'have')}`,
    `${names.zh}${length > shownNames ? '接口' : ' '}${verdict.zh}`,
  );
}

function outageOf(
  name: string,
  needs: readonly Need[],
  owned: readonly Ownership[],
  isNamed: boolean,
): Finding {
  const interfaces = interfacesIn(needs);
  const [first] = interfaces as [Interface];
  // The last place where its instances were looked for is the usual one.
  const folder = interfaces
    .flatMap((one) => one.applicationPaths)
    .findLast((path) => nodeName(path) === name);
  const folders = folder === undefined ? [] : [folder];
  const isDisabled = needs.some(({ demand }) => demand.verdict.reason === 'disabled');
  const verdict = isDisabled ? noEnabledProvider : noProvider;
  const paths = [...owned.map(({ path }) => path), ...folders];
  return {
    kind: `down ${name}`,
    subject: isNamed ? { name, isApplication: true, paths } : { name: first.name, paths: [first.path] },
    disclosure: { verdict, isWhole: true, namedIn: [...owned.map(({ namedIn }) => namedIn), ...folders] },
    isDown: true,
    affected: consumerCount(needs),
    tone: 'danger',
    is: isNamed
      ? sentenceOf(name, verdict, effectOf(needs, owned.length))
      : unnamedSentenceOf(interfaces, verdict),
    next: isDisabled ? enableAdvice : startAdvice,
    since: null,
    command: null,
    path: joinPath(first.path, 'providers'),
    from: [...new Set(interfaces.flatMap(({ sources }) => sources))],
    isBrief: true,
  };
}

/** `interfaces` are those of the application that still have a znode. */
function unneededOutageOf(
  name: string,
  interfaces: readonly Interface[],
  owned: readonly Ownership[],
): Finding {
  const folder = interfaces
    .flatMap((one) => one.applicationPaths)
    .findLast((path) => nodeName(path) === name);
  const folders = folder === undefined ? [] : [folder];
  return {
    kind: `down ${name}`,
    subject: { name, isApplication: true, paths: [...owned.map(({ path }) => path), ...folders] },
    disclosure: {
      verdict: noProvider,
      isWhole: true,
      namedIn: [...owned.map(({ namedIn }) => namedIn), ...folders],
    },
    isDown: true,
    tone: 'warn',
    is: sentenceOf(name, noProvider, say('No consumer is registered either', '也没有已注册的消费者')),
    next: say(
      'Start the application. If it is no longer used, this warning ends after a day.',
      '请启动应用；如果应用已不再使用，此警告会在一天后消失。',
    ),
    since: null,
    command: null,
    path: interfaces[0]!.znode,
    from: [...new Set(interfaces.flatMap(({ sources }) => sources))],
  };
}

export function outageFindings(
  interfaces: readonly Interface[],
  owners: Owners,
  mayRead: (path: string) => boolean,
): Finding[] {
  const needs = interfaces.flatMap((of) => {
    const own = owners.interfaces.get(of.name)!;
    return unmetDemands(of).flatMap((demand) =>
      stoppedOwnersOf(of.name, demand, own, owners.running).map((name) => ({ name, of, demand })),
    );
  });
  if (owners.missed.size === 0 && needs.length === 0) return [];
  const byApplication = interfacesByApplication(owners);
  const byName = Map.groupBy(needs, ({ name }) => name);
  const byPath = new Map(interfaces.map((one) => [one.znode, one]));
  return [...new Set([...byName.keys(), ...owners.missed.keys()])].flatMap((name) => {
    const owned = (byApplication.get(name) ?? []).filter(({ path }) => mayRead(path));
    const isNamed = owned.some(({ namedIn }) => mayRead(namedIn));
    const own = byName.get(name);
    if (own !== undefined) return outageOf(name, own, owned, isNamed);
    const listed = owned.flatMap(({ path }) => byPath.get(path) ?? []);
    // An unread part may have consumers or a provider, so the earlier finding stays as unchecked.
    const isKnown = listed.length > 0 && !listed.some(({ isPartial }) => isPartial);
    return isNamed && isKnown ? unneededOutageOf(name, listed, owned) : [];
  });
}
