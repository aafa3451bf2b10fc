import type { VerdictReason } from '@/lib/api/applications/dubbo-verdicts';
import { joinPath, nodeName } from '@/lib/protocol/path';
import { say, type Finding, type LocalizedText } from '../lens';
import { counted, figure, listSome, shorten } from '../phrases';
import { parameterOf } from './entries';
import {
  consumerCount,
  effectOf,
  enableAdvice,
  interfacesIn,
  noEnabledProvider,
  noProvider,
  sentenceOf,
  type Need,
} from './outages';
import { keyOf, unmetDemands } from './owners';
import type { Owners, UnmetReference } from './ownership';
import type { Demand, Interface } from './read-interface';
import { conditionOf } from './routes';

/** Reports the consumers that have no provider for another reason than a stopped application, with the cause. */

const common = { since: null, command: null, isBrief: true } as const;

/** In the form of the URL, which needs no translation: `version=1.0`. */
const pairOf = (field: string, value: string): string => `${field}=${value || '""'}`;

const providersOf = ({ of, demand }: Need): string[] => [
  ...of.providers.map((one) => parameterOf(one, 'application')).filter(Boolean),
  ...demand.verdict.applications,
];

/** The key shows the version and the group that the consumers ask for. */
function mismatchOf(needs: readonly Need[]): LocalizedText {
  const count = consumerCount(needs);
  const differences = needs.flatMap(({ demand }) => demand.verdict.differences);
  const isVersion = differences.every(({ field, offered }) => field === 'version' && !offered.includes(''));
  const values = differences.flatMap(({ field, offered }) =>
    offered.map((one) => (isVersion ? one : pairOf(field, one))),
  );
  const offered = listSome([...new Set(values)]);
  const others = differences.filter(({ field }) => field !== 'version' && field !== 'group');
  const pairs = [...new Set(others.map(({ field, asked }) => pairOf(field, asked)))];
  const asked = pairs.length === 0 ? say('it', '') : listSome(pairs);
  const names = [...new Set(needs.flatMap(providersOf))].map((name) => shorten(name));
  const who =
    names.length === 1 ? say(`${names[0]} offers`, ` ${names[0]} `) : say('the providers offer', '提供者');
  return say(
    `${counted(count, 'consumer asks', 'consumers ask')} for ${asked.en}, and ${who.en} ${offered.en}`,
    `${figure(count).zh} 个消费者订阅${asked.zh && `了 ${asked.zh}`}，但${who.zh}提供的是 ${offered.zh}`,
  );
}

function adviceFor(demands: readonly Demand[]): LocalizedText {
  const verdicts = demands.map(({ verdict }) => verdict);
  const names = listSome([...new Set(verdicts.flatMap(({ applications }) => applications))]);
  switch (verdicts[0]!.reason) {
    case 'disabled':
      return enableAdvice;
    case 'none':
      return say(
        'Start the application that provides it, and read its log.',
        '请启动提供者应用，并查看日志。',
      );
    case 'level':
      return say(
        `Dubbo 2 does not see the instances of ${names.en}. Set register-mode=all in the provider.`,
        `Dubbo 2 的消费者发现不了 ${names.zh} 的应用级实例。请在提供者上设置 register-mode=all。`,
      );
    case 'mapping':
      return say(
        `No mapping leads to the instances of ${names.en}. Restart a provider, which writes the mapping.`,
        `没有接口映射指向 ${names.zh} 的实例。请重启一个提供者以写入映射。`,
      );
    case 'providedBy':
      return say(
        `The running application is ${names.en}, but provided-by names another one. Correct the consumers’ reference.`,
        `正在运行的应用是 ${names.zh}，但 provided-by 指定了其他应用。请修改消费者的引用配置。`,
      );
    case 'revision':
      return say(
        `The instances of ${names.en} have no revision, so consumers skip them. Read their logs.`,
        `${names.zh} 的实例缺少 revision，消费者会忽略。请查看提供者的日志。`,
      );
    case 'notExported':
      return say(
        `The metadata of ${names.en} does not list it. Check that the application still exports it.`,
        `${names.zh} 的元数据中没有此接口。请检查应用是否仍然暴露此服务。`,
      );
    default:
      return say(
        'Start a matching provider, or correct the consumers’ reference.',
        '请启动匹配的提供者，或修改消费者的引用配置。',
      );
  }
}

/** `needs` have the same subject and reason, and so the same interface. */
function unmetFinding(needs: readonly (Need & UnmetReference)[], owners: Owners): Finding {
  const { of, demand, subject: name, tone } = needs[0]!;
  const { reason } = demand.verdict;
  const { applications, namedIn } = owners.interfaces.get(of.name)!;
  const count = consumerCount(needs);
  const verdict = reason === 'disabled' ? noEnabledProvider : noProvider;
  const need = say(
    `${counted(count, 'consumer needs', 'consumers need')} it`,
    `${figure(count).zh} 个消费者依赖它`,
  );
  const isFromUrls = of.candidates.every(
    ({ twins, instance }) => twins.length > 0 && instance.services === null,
  );
  return {
    ...common,
    kind: `${reason === 'mismatch' ? 'unmatched' : reason} ${name}`,
    subject: { name, paths: [of.znode], ...(applications.length === 1 && { application: applications[0]! }) },
    disclosure: { verdict, isWhole: isFromUrls && namedIn === of.znode },
    isDown: reason === 'none' && applications.length === 0 && tone === 'danger',
    affected: count,
    tone,
    is: sentenceOf(name, verdict, reason === 'mismatch' ? mismatchOf(needs) : need),
    next: adviceFor(needs.map((one) => one.demand)),
    path: joinPath(of.path, 'providers'),
    from: of.sources,
  };
}

const discoveryReasons: readonly VerdictReason[] = ['level', 'mapping', 'providedBy', 'revision'];
const discoveredIn = ({ demand }: Need): string => demand.verdict.applications.toSorted()[0]!;

/** `needs` have the same application and reason. It runs, so this must not share an alert with its outage. */
function discoveryFinding(needs: readonly Need[]): Finding {
  const { of, demand } = needs[0]!;
  const application = discoveredIn(needs[0]!);
  const interfaces = interfacesIn(needs);
  const verdict = say('cannot be discovered', '无法被消费者发现');
  const folders = of.applicationPaths.filter((path) => nodeName(path) === application);
  return {
    ...common,
    kind: `${demand.verdict.reason} ${application}`,
    subject: {
      name: `discovery of ${application}`,
      application,
      paths: interfaces.map(({ znode }) => znode),
    },
    disclosure: { verdict: say('fails', '异常'), isWhole: false, namedIn: folders },
    affected: consumerCount(needs),
    tone: 'danger',
    is: sentenceOf(application, verdict, effectOf(needs, null)),
    next: adviceFor(needs.map((one) => one.demand)),
    path: joinPath(of.path, 'providers'),
    from: [...new Set(interfaces.flatMap(({ sources }) => sources))],
  };
}

function blocked({ name, znode, demands, sources }: Interface): Finding[] {
  const rule = demands.find(({ verdict }) => verdict.route !== null)?.verdict.route;
  if (!rule) return [];
  const shown = shorten(name, 200);
  const text = shorten(conditionOf(rule));
  return [
    {
      ...common,
      kind: `route ${name}`,
      subject: { name: `routing rule of ${name}`, paths: [znode] },
      disclosure: { verdict: say('matches no provider', '匹配不到提供者'), isWhole: true },
      tone: 'warn',
      is: say(
        `A routing rule of ${shown} matches no provider: ${text}`,
        `${shown} 的路由规则匹配不到提供者：${text}`,
      ),
      next: say(
        'Calls that it applies to fail. Correct or disable the rule in Dubbo Admin.',
        '命中这条规则的调用会失败。请在 Dubbo Admin 中修改或停用规则。',
      ),
      path: rule.path,
      from: sources,
    },
  ];
}

export function unservedFindings(interfaces: readonly Interface[], owners: Owners): Finding[] {
  const needs = interfaces.flatMap((of) =>
    unmetDemands(of).flatMap((demand) => {
      const unmet = owners.interfaces.get(of.name)!.unmet.get(keyOf(of.name, demand.reference));
      return unmet === undefined ? [] : [{ ...unmet, of, demand }];
    }),
  );
  const hidden = interfaces.flatMap((of) =>
    of.demands.flatMap((demand) => (discoveryReasons.includes(demand.verdict.reason) ? { of, demand } : [])),
  );
  const byReference = Map.groupBy(needs, ({ subject, demand }) => `${demand.verdict.reason} ${subject}`);
  const byApplication = Map.groupBy(hidden, (one) => `${one.demand.verdict.reason} ${discoveredIn(one)}`);
  return [
    ...byReference.values().map((own) => unmetFinding(own, owners)),
    ...byApplication.values().map(discoveryFinding),
    ...interfaces.flatMap(blocked),
  ];
}
