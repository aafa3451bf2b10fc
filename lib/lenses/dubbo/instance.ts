import { nodeName } from '@/lib/protocol/path';
import { registeredInstance, type RegisteredInstance } from '../instance';
import { entryOf, isEnabled, parameterOf, type Entry } from './entries';

/** Reads a provider or a consumer from its name alone, so the browser can do it for a whole list. */

/** Dubbo's Constants.DEFAULT_WEIGHT. */
export const defaultWeight = '100';

const ruleProtocols = ['override', 'absent', 'route', 'condition', 'script', 'tag', 'empty'];
const ownProtocols = ['dubbo', 'tri', 'consumer'];
const ownParameters = ['interface', 'dubbo', 'application', 'methods', 'side'];
const lists = ['providers', 'consumers'];

/** Other programs also name znodes by URLs, so one sign of Dubbo is not enough. */
function isRegistration(parent: string, { protocol, parameters }: Entry): boolean {
  if (ruleProtocols.includes(protocol) || !lists.includes(parameters.get('category') ?? 'providers'))
    return false;
  const places = [lists.includes(nodeName(parent)), ownProtocols.includes(protocol)].filter(Boolean).length;
  const signs = places + ownParameters.filter((name) => parameters.has(name)).length;
  return signs >= (places > 0 ? 2 : 3);
}

/** A URL can have a user and a password before its host. */
export const hostAndPortOf = ({ address }: Entry): string => address.slice(address.lastIndexOf('@') + 1);

export function dubboInstanceOf(parent: string, name: string): RegisteredInstance | null {
  const entry = name.includes('%') ? entryOf(parent, name) : null;
  if (entry === null || !isRegistration(parent, entry)) return null;
  const of = (parameter: string): string => parameterOf(entry, parameter);
  const isConsumer = entry.protocol === 'consumer' || of('side') === 'consumer';
  return registeredInstance(
    isConsumer ? 'dubboConsumer' : 'dubboProvider',
    hostAndPortOf(entry),
    Number(of('timestamp')),
    {
      application: of('application'),
      group: of('group'),
      version: of('version'),
      ...(!isConsumer && {
        protocol: entry.protocol,
        tag: of('dubbo.tag'),
        weight: of('weight'),
        status: isEnabled(entry) ? null : 'disabled',
      }),
    },
  );
}
