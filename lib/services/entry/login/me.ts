import 'server-only';
import type { Me, Visitor } from '@/lib/api/login';
import { addedOfStamp, stampOf, stampState, type StampState } from '@/lib/api/account-rules';
import { isLoopback } from '@/lib/base/loopback';
import { consoleHost } from '@/lib/config/host';
import { manageBlock } from '@/lib/config/manage';
import { accounts } from '@/lib/services/core/access/accounts';
import { mayChangeSettings, type Person } from '@/lib/services/core/access/person';

/** Returns the caller and the available login methods. This needs no login, so it must reveal nothing else. */
export function visitorOf(person: Person | null): Visitor {
  const { host, access } = consoleHost().settings;
  const { login } = access;
  const oidc = login?.oidc ?? null;
  return {
    needsLogin: login !== null,
    person: person === null ? null : personView(person),
    ways: {
      password: login !== null && (login.users || login.ldap !== null),
      proxy: login !== null && login.proxy !== null,
      providers: oidc === null ? [] : [{ id: 'oidc', label: oidc.label ?? new URL(oidc.issuer).host }],
    },
    isOpenToAll: login === null && !isLoopback(host),
    mayChangeSettings: mayChangeSettings(person),
    mayAddClusters: mayChangeSettings(person) && manageBlock(consoleHost().settings) === null,
  };
}

function personView({ claims: { user, token }, way }: Person): NonNullable<Visitor['person']> {
  const local = way === 'password' && user !== null ? accounts().users.find(user) : null;
  return {
    kind: user === null ? 'token' : 'user',
    name: user ?? token ?? '',
    way,
    stamp: local && stampOf(local),
  };
}

/** A browser asks this after its login has ended. It takes no name, so strangers cannot learn which accounts exist. */
export function stateOfStamp(stamp: string): StampState {
  return stampState(
    stamp,
    accounts()
      .users.addedAt(addedOfStamp(stamp) || 0)
      .map(stampOf),
  );
}

export function meOf(person: Person | null): Me {
  return { ...visitorOf(person), groups: [...(person?.claims.groups ?? [])] };
}
