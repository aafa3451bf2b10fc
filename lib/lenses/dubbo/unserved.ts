import { groupBy } from '@/lib/base/group-by';
import { joinPath } from '@/lib/protocol/path';
import { say, type Finding, type LocalizedText } from '../lens';
import { counted, figure, listSome, shorten, shownNames } from '../phrases';
import { firstFindings } from '../references';
import { isUnmet, type Demand, type Interface } from './read-interface';
import { conditionOf } from './routes';

/** Reports the registered consumers that have no provider, with the cause. */

const common = { since: null, command: null, isBrief: true } as const;
const findingsMax = 5;

const consumersIn = (demands: readonly Demand[]): number =>
  demands.reduce((sum, { consumers }) => sum + consumers.length, 0);
const needing = (count: number): string => counted(count, 'consumer needs', 'consumers need');

function withoutProvider(interfaces: readonly Interface[]): Finding[] {
  const found = interfaces.flatMap((one) => {
    const demands = one.demands.filter(({ verdict }) => verdict.reason === 'none');
    return demands.length === 0 ? [] : [{ ...one, demands }];
  });
  const [first] = found;
  if (first === undefined) return [];
  const names = listSome(found.map(({ name }) => name));
  const all = found.flatMap(({ demands }) => demands).flatMap(({ consumers }) => consumers);
  const consumers = Math.max(new Set(all.map(({ address }) => address)).size, consumersIn(first.demands));
  return [
    {
      ...common,
      kind: 'unserved',
      tone: 'danger',
      is: say(
        `${names.en} ${found.length === 1 ? 'has' : 'have'} no provider, and ${needing(consumers)} one`,
        `${names.zh}${found.length > shownNames ? '接口' : ' '}没有提供者，但有 ${figure(consumers).zh} 个消费者订阅`,
      ),
      next: say(
        found.length === 1
          ? 'Start the application that provides it, and read its log.'
          : 'Start the applications that provide them, and read their logs.',
        '请启动提供者应用，并查看日志。',
      ),
      path: joinPath(first.path, 'providers'),
      from: found.flatMap(({ sources }) => sources),
    },
  ];
}

/** In the form of the URL, which needs no translation: `version=1.0`. */
const pairOf = (field: string, value: string): string => `${field}=${value || '""'}`;

function askedIn(demands: readonly Demand[]): LocalizedText {
  const variants = demands.map(({ reference, verdict }) => {
    const fields = new Set(['version', 'group', ...verdict.differences.map(({ field }) => field)] as const);
    return [...fields].map((field) => pairOf(field, reference[field])).join(' ');
  });
  return listSome([...new Set(variants)]);
}

function adviceFor(demands: readonly Demand[]): LocalizedText {
  const verdicts = demands.map(({ verdict }) => verdict);
  const names = listSome([...new Set(verdicts.flatMap(({ applications }) => applications))]);
  switch (verdicts[0]!.reason) {
    case 'disabled':
      return say(
        'All its matching providers are disabled. Enable one.',
        '匹配的提供者已全部禁用，请至少启用一个。',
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
    default: {
      const pairs = verdicts
        .flatMap(({ differences }) => differences)
        .flatMap(({ field, offered }) => offered.map((value) => pairOf(field, value)));
      const offered = listSome([...new Set(pairs)]);
      return say(
        `The closest providers have ${offered.en}. Start a matching provider, or correct the consumers’ reference.`,
        `最接近的提供者为 ${offered.zh}。请启动匹配的提供者，或修改消费者的引用配置。`,
      );
    }
  }
}

/** `demands` have the same reason. */
function unmatched({ name, path, sources }: Interface, demands: readonly Demand[]): Finding {
  const { reason } = demands[0]!.verdict;
  const shown = shorten(name, 200);
  const count = consumersIn(demands);
  const asked = askedIn(demands);
  const isMatching = reason === 'mismatch' || reason === 'disabled';
  return {
    ...common,
    kind: `${reason === 'mismatch' ? 'unmatched' : reason} ${name}`,
    tone: 'danger',
    is: isMatching
      ? say(
          `${shown} has no provider with ${asked.en}, and ${needing(count)} one`,
          `${shown} 没有匹配 ${asked.zh} 的提供者，但有 ${figure(count).zh} 个消费者订阅`,
        )
      : say(
          `${counted(count, 'consumer')} of ${shown} cannot discover a provider`,
          `${shown} 有 ${figure(count).zh} 个消费者发现不了提供者`,
        ),
    next: adviceFor(demands),
    path: joinPath(path, 'providers'),
    from: sources,
  };
}

function blocked({ name, demands, sources }: Interface): Finding[] {
  const rule = demands.find(({ verdict }) => verdict.route !== null)?.verdict.route;
  if (!rule) return [];
  const shown = shorten(name, 200);
  const text = shorten(conditionOf(rule));
  return [
    {
      ...common,
      kind: `route ${name}`,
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

export function unservedFindings(interfaces: readonly Interface[]): Finding[] {
  const others = interfaces.flatMap((one) => {
    const demands = one.demands.filter(
      (own) => isUnmet(own) && !['none', 'route'].includes(own.verdict.reason),
    );
    return [...groupBy(demands, ({ verdict }) => verdict.reason).values()].map((same) =>
      unmatched(one, same),
    );
  });
  return [
    ...withoutProvider(interfaces),
    ...firstFindings(others, findingsMax),
    ...firstFindings(interfaces.flatMap(blocked), findingsMax),
  ];
}
