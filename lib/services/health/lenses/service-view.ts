import type { DubboService, ServiceDemand, ServiceVerdict } from '@/lib/api/dubbo-service';
import { verdictStates } from '@/lib/api/applications/dubbo-verdicts';
import { defaultRootOf } from '@/lib/lenses/dubbo/applications';
import { parameterOf } from '@/lib/lenses/dubbo/entries';
import type { Reference } from '@/lib/lenses/dubbo/matching';
import type { Demand } from '@/lib/lenses/dubbo/read-interface';
import { conditionOf } from '@/lib/lenses/dubbo/routes';
import type { Service, ServiceQuestion } from '@/lib/lenses/dubbo/service';
import type { Candidate } from '@/lib/lenses/dubbo/supply';
import { hasRevision, offersOf, type ReferenceVerdict } from '@/lib/lenses/dubbo/verdict';
import { registeredInstance } from '@/lib/lenses/instance';
import { affects, type Unread } from '@/lib/lenses/unread';
import { parentPath } from '@/lib/protocol/path';

/** Turns the answer for one interface into a reply of limited size. */

const listedMax = 20;
const textMax = 300;

const cut = (text: string): string => (text.length <= textMax ? text : `${text.slice(0, textMax)}…`);
const some = (texts: Iterable<string>): string[] => [...new Set(texts)].slice(0, listedMax).map(cut);

const verdictView = ({
  reason,
  addresses,
  applications,
  differences,
  ignoresDefaults,
  route,
}: ReferenceVerdict): ServiceVerdict => ({
  state: verdictStates[reason],
  reason,
  providers: addresses.length,
  applications: some(applications),
  differences: differences.map(({ field, asked, offered, hasOthers }) => ({
    field,
    asked: cut(asked),
    offered: some(offered),
    hasOthers,
  })),
  ignoresDefaults,
  route: route && { path: route.path, condition: cut(conditionOf(route)) },
});

const referenceView = (reference: Reference): Reference => ({
  version: cut(reference.version),
  group: cut(reference.group),
  classifier: cut(reference.classifier),
  protocol: cut(reference.protocol),
  release: cut(reference.release),
  providedBy: cut(reference.providedBy),
});

const demandView = ({ reference, verdict, consumers }: Demand): ServiceDemand => ({
  reference: referenceView(reference),
  verdict: verdictView(verdict),
  consumers: consumers.length,
  applications: some(consumers.map((one) => parameterOf(one, 'application')).filter(Boolean)),
});

function instanceView(candidate: Candidate, name: string): DubboService['instances'][number] {
  const { path, address, application, since } = candidate.instance;
  const offers = offersOf(candidate, name);
  const listed = (values: readonly (string | null)[]): string =>
    [...new Set(values)].filter(Boolean).join(', ');
  const isDisabled = offers.every(({ isEnabled }) => !isEnabled);
  const fields = {
    application,
    level: 'application',
    protocol: listed(offers.flatMap(({ protocols }) => protocols ?? [])),
    group: listed(offers.map(({ group }) => group)),
    version: listed(offers.map(({ version }) => version)),
    metadata: candidate.instance.services === null ? 'local' : 'remote',
    status: !hasRevision(candidate) ? 'no revision' : isDisabled ? 'disabled' : null,
  };
  return { path, instance: registeredInstance('dubboProvider', address, since, fields) };
}

const order = { unserved: 0, unknown: 1, served: 2 } as const;

export function serviceView(
  { own, isKnown, mapped, overall, asked, published, elsewhere, rules }: Service,
  { root }: ServiceQuestion,
  unread: readonly Unread[],
  mayRead: (path: string) => boolean,
): DubboService {
  const demands = own.demands
    .map(demandView)
    .sort(
      (one, other) =>
        order[one.verdict.state] - order[other.verdict.state] || other.consumers - one.consumers,
    );
  const total = (state: ServiceVerdict['state']): number =>
    demands.reduce((sum, one) => sum + (one.verdict.state === state ? one.consumers : 0), 0);
  const listed = own.candidates.filter(
    (one) => one.twins.length === 0 && !one.isForeign && offersOf(one, own.name).length > 0,
  );
  const isOwn = affects(own.sources);
  // The registry itself has instances only if it has a group.
  const isUsual = (path: string): boolean => parentPath(path) !== root || root !== defaultRootOf(root);
  return {
    root,
    name: own.name,
    isKnown,
    providers: own.providerCount - own.instances.length,
    consumers: own.consumerCount,
    areTagged:
      own.providers.length > 0 &&
      own.instances.length === 0 &&
      own.providers.every((one) => parameterOf(one, 'dubbo.tag') !== ''),
    overall: verdictView(overall),
    asked: asked && { reference: referenceView(asked.reference), verdict: verdictView(asked.verdict) },
    published: some(published),
    demands: demands.slice(0, listedMax),
    totals: { unserved: total('unserved'), unknown: total('unknown') },
    mapped: mapped === undefined ? null : some(mapped),
    applicationPaths:
      mapped === undefined
        ? []
        : own.applicationPaths.filter((at) => isUsual(at) && mayRead(at)).slice(0, listedMax),
    instances: listed
      .filter(({ instance }) => mayRead(instance.path))
      .map((one) => instanceView(one, own.name)),
    elsewhere: [...elsewhere],
    rules: rules.slice(0, listedMax),
    rulesTotal: rules.length,
    unread: own.isPartial
      ? [...new Set(unread.filter(({ path }) => isOwn(path)).map(({ reason }) => reason))]
      : [],
  };
}
