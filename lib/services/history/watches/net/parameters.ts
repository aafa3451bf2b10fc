import type { ApplicationDifference } from '@/lib/api/watch-differences';
import { SecretMarks } from '@/lib/base/secrets/compare';
import { firstChange } from '@/lib/base/text-changes';
import { byImportance } from '@/lib/base/url-names';
import type { Registration } from './registration';

/** Compares the parameters with which an application was and is registered. Pure. */

type Parameter = ApplicationDifference['parameters'][number];

/** These differ at each start, or with each address. */
const ofProcess = /^(timestamp|pid|bind\.ip|bind\.port|register\.ip|ipv6|qos\.port|id)$/;
const generated = /^(1\d{12}|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})$/i;
/** Nearly every new build of an application changes one of these. */
const ofRelease =
  /^(revision|release|dubbo|methods|interface|application\.version|dubbo\.metadata\.revision)$/;
const valuesMax = 3;

export const isOfRelease = ({ field }: Parameter): boolean => ofRelease.test(field);

function valueOf({ address, parameters }: Registration, key: string): string | undefined {
  const value = parameters!.get(key);
  if (value === undefined) return value;
  // The JVM lists methods in no fixed order.
  if (key === 'methods') return value.split(',').sort().join();
  const host = address.replace(/:\d+$/, '');
  return generated.test(value)
    ? '…'
    : /^\d+(\.\d+){3}$/.test(host)
      ? value
          .split(/([\d.]+)/)
          .map((part) => (part === host ? '…' : part))
          .join('')
      : value;
}

type Values = readonly (string | undefined)[];

/** Whether each instance has its own non-numeric value, such as a pod name. That is not a change of configuration. */
const namesInstance = (was: Values, is: Values): boolean =>
  Math.min(was.length, is.length) > 1 &&
  new Set([...was, ...is]).size === was.length + is.length &&
  [...was, ...is].every((value) => value !== undefined && Number.isNaN(Number(value)));

function listed(values: Values, marks: SecretMarks): string | undefined {
  const known = [...new Set(values)].filter((value) => value !== undefined).sort();
  if (known.length === 0) return undefined;
  return [
    ...known.slice(0, valuesMax).map((value) => marks.mark(value)),
    ...(known.length > valuesMax ? ['…'] : []),
  ].join(', ');
}

function changeOf(key: string, before: readonly Registration[], after: readonly Registration[]) {
  const was = before.map((one) => valueOf(one, key));
  const is = after.map((one) => valueOf(one, key));
  const old = new Set(was);
  const now = new Set(is);
  const added = is.filter((value) => !old.has(value));
  const removed = was.filter((value) => !now.has(value));
  // A value that disappeared only because its instance left is not a change.
  if (added.length === 0 && (removed.length === 0 || is.length < was.length)) return null;
  if (namesInstance(was, is)) return null;
  const marks = new SecretMarks(key);
  const from = listed(removed.length > 0 ? removed : was, marks);
  const to = listed(added.length > 0 ? added : is, marks);
  const { moreInText: _more, ...change } = marks.hide(firstChange(from, to));
  const changed = after.filter((_, index) => added.length === 0 || !old.has(is[index]));
  return { change: { field: key, ...change }, addresses: changed.map(({ address }) => address) };
}

/** Takes the registrations of the znodes that changed. The parameters that matter most come first. */
export function changedParameters(
  before: readonly Registration[],
  after: readonly Registration[],
): Parameter[] {
  const byService = (all: readonly Registration[]) =>
    Map.groupBy(
      all.filter(({ parameters }) => parameters !== null),
      ({ unit, address, service }) => (unit === 'brokers' ? address : service),
    );
  const old = byService(before);
  const compared = [...byService(after)].filter(([service]) => old.has(service));
  const changes = compared.flatMap(([service, now]) => {
    const was = old.get(service)!;
    const keys = new Set([...was, ...now].flatMap(({ parameters }) => [...parameters!.keys()]));
    return [...keys].flatMap((key) => {
      const one = ofProcess.test(key) ? null : changeOf(key, was, now);
      return one === null ? [] : { ...one, service };
    });
  });
  const found = new Map<string, Parameter>();
  for (const [id, same] of Map.groupBy(changes, ({ change }) => JSON.stringify(change))) {
    const { change, service } = same[0]!;
    const isOfOne = same.length === 1 && (compared.length > 1 || after[0]!.unit === 'brokers');
    const instances = new Set(same.flatMap(({ addresses }) => addresses)).size;
    found.set(id, { ...change, instances, ...(isOfOne && { of: service }) });
  }
  const sorted = byImportance([...found].map(([id, { field }]) => [field, id])).map(([, id]) =>
    found.get(id)!,
  );
  return [...sorted.filter((one) => !isOfRelease(one)), ...sorted.filter(isOfRelease)];
}
