import type { System } from '@/lib/api/applications/systems';

/**
 * Where systems keep credentials, which are masked until a user reveals them. Every read and write of a value consults
 * this table, so it imports no lens.
 */

export interface SecretPlaces {
  readonly system: System;
  /** Path patterns as in roles, relative to the root. */
  readonly places: readonly string[];
  /** Restricts the patterns to znodes with a matching name. Required if a pattern begins with `*`. */
  readonly name?: RegExp;
  /** A root has at least one child of each list. A test checks that the lens's `rootAt` agrees. */
  readonly signs: readonly (readonly string[])[];
}

export const secretPlaces: readonly SecretPlaces[] = [
  {
    system: 'kafka',
    // From Kafka's ZkData.SensitiveRootPaths.
    places: ['config/users/**', 'config/brokers/**', 'delegation_token/tokens/**'],
    signs: [['brokers'], ['controller_epoch', 'admin', 'cluster']],
  },
  { system: 'solr', places: ['security.json'], signs: [['live_nodes'], ['collections', 'overseer_elect']] },
  {
    system: 'hadoop',
    places: ['ProxyCARoot/**', 'AMRMTokenSecretManagerRoot/**', 'RMDTSecretManagerRoot/**'],
    signs: [['RMAppRoot'], ['RMVersionNode']],
  },
  {
    system: 'bookkeeper',
    // A ledger's metadata contains its password. It is three or five levels deep.
    places: ['*/*/*', '*/*/*/*/*'],
    name: /^L\d+$/,
    signs: [['LAYOUT'], ['cookies', 'available']],
  },
];
