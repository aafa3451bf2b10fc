import { isClassName } from '@/lib/api/applications/dubbo-keys';
import { verdictStates } from '@/lib/api/applications/dubbo-verdicts';
import { joinPath } from '@/lib/protocol/path';
import type { LensReader } from '../lens';
import { readEach } from '../lists';
import { Applications } from './applications';
import { readDefinitions } from './definitions';
import { decoded } from './entries';
import { anyone, referenceOf, type Reference } from './matching';
import { withOtherRegistries } from './other-registries';
import { categories, isUnmet, readInterface, type Demand, type Interface } from './read-interface';
import { ruleLinksOf, type RuleLink } from './rule-links';
import { judge, type ReferenceVerdict } from './verdict';

/** Answers for one interface why a consumer has no provider, with the same rules as the registry's findings. */

export interface ServiceQuestion {
  readonly root: string;
  /** The name of the interface's znode. */
  readonly encoded: string;
  /** What a consumer without a znode asked for. */
  readonly asked: Reference | null;
  readonly application: string;
  readonly host: string;
  /** The roots of the cluster's Dubbo registries. */
  readonly registries: readonly string[];
}

/** The same interface in another registry. */
export interface Elsewhere {
  readonly root: string;
  readonly providers: number;
  /** Whether one of them matches what is asked for, or else what is missing here. Null if ZooKeeper does not show it. */
  readonly isMatching: boolean | null;
}

export interface Service {
  readonly own: Interface;
  /** Whether the registry has anything of the interface. */
  readonly isKnown: boolean;
  /** The applications that its mapping names. Undefined if that is unread. */
  readonly mapped: readonly string[] | undefined;
  /** The verdict for a consumer that accepts every version and group. */
  readonly overall: ReferenceVerdict;
  readonly asked: Omit<Demand, 'consumers'> | null;
  /** The variants that the instances' applications have ever published, if the asked one is not among them. */
  readonly published: readonly string[];
  readonly elsewhere: readonly Elsewhere[];
  readonly rules: readonly RuleLink[];
}

/** A cluster with more is rare, and each costs some reads. */
const otherRegistriesMax = 20;

/** Leaves out the registries that have nothing of the interface. */
async function elsewhereOf(
  reader: LensReader,
  question: ServiceQuestion,
  wanted: readonly Reference[],
): Promise<Elsewhere[]> {
  const { encoded, registries } = question;
  const read = async (root: string): Promise<Elsewhere | null> => {
    const other = (await readInterface(new Applications(reader, root), encoded, { isAsked: true }))!;
    const hasZnode = (await reader.withoutRole().children(other.path)).length > 0;
    if (other.providerCount === 0 && !(hasZnode && other.isRead)) return null;
    const states = new Set(wanted.map((reference) => verdictStates[judge(reference, other).reason]));
    const isMatching = states.has('served')
      ? true
      : states.has('unknown') || states.size === 0
        ? null
        : false;
    return { root, providers: other.providerCount, isMatching };
  };
  return readEach(
    reader,
    registries.filter((root) => root !== question.root).slice(0, otherRegistriesMax),
    read,
  );
}

/** The znode of the consumer that logged an error shows more than the error, such as its protocol. */
function answerFor(own: Interface, asked: Reference, host: string): Omit<Demand, 'consumers'> {
  const hasKey = ({ version, group }: Reference): boolean =>
    version === asked.version && group === asked.group;
  const same = own.consumers.filter((one) => one.address === host && hasKey(referenceOf(one)));
  const demands = own.demands.filter(({ consumers }) => consumers.some((one) => same.includes(one)));
  // A host can run several applications, and the one that failed to start has no znode.
  const demand =
    demands.find(isUnmet) ?? (asked.protocol === '' && asked.providedBy === '' ? demands[0] : undefined);
  const isOwn =
    demand !== undefined && (asked.release === '' || demand.reference.release.startsWith(asked.release));
  return isOwn ? demand : { reference: asked, verdict: judge(asked, own) };
}

async function publishedInstead(
  reader: LensReader,
  { root, encoded }: ServiceQuestion,
  { reference, verdict }: Omit<Demand, 'consumers'>,
): Promise<string[]> {
  const wanted = [reference.version, reference.group].filter(Boolean).join('/');
  const own = (await readDefinitions(reader, root, encoded)).filter(({ application }) =>
    verdict.applications.includes(application),
  );
  const variants = [...new Set(own.map(({ variant }) => variant))];
  return /[*,]/.test(wanted) || variants.includes(wanted) ? [] : variants;
}

/** Returns null if nothing shows that the path belongs to Dubbo. Other programs also have a folder `providers`. */
export async function readService(reader: LensReader, question: ServiceQuestion): Promise<Service | null> {
  const { root, encoded, registries } = question;
  const applications = new Applications(reader, root);
  const here = (await readInterface(applications, encoded, { isAsked: true }))!;
  const own = await withOtherRegistries(applications, encoded, here);
  const folders = await reader.withoutRole().children(joinPath(root, encoded));
  const isMapped = (await applications.whole.mappedTo(own.name))?.length !== 0;
  const hasOwnFolders = folders.every((name) => (categories as readonly string[]).includes(name));
  const isKnown = folders.length > 0 || isMapped;
  const isDubbo = registries.includes(root)
    ? folders.length === 0 || folders.includes('providers') || hasOwnFolders
    : own.consumers.length + own.instances.length > 0 ||
      (folders.length > 0 && hasOwnFolders && isClassName(decoded(encoded)));
  if (!isDubbo) return null;
  const asked = question.asked && answerFor(own, question.asked, question.host);
  const open = own.demands.filter(({ verdict }) => verdictStates[verdict.reason] !== 'served');
  const wanted = (asked === null ? open : [asked]).map(({ reference }) => reference);
  const isMissing = wanted.length > 0 || own.providerCount === 0;
  return {
    own,
    isKnown,
    mapped: await applications.mappedTo(own.name),
    overall: judge(anyone, { ...own, routers: [] }),
    asked,
    published: asked?.verdict.reason === 'notStored' ? await publishedInstead(reader, question, asked) : [],
    elsewhere: isMissing ? await elsewhereOf(reader, question, wanted) : [],
    rules: await ruleLinksOf(reader, root, own, question.application),
  };
}
