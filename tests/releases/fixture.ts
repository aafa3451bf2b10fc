import path from 'node:path';
import { root } from '../support/member';

/** A fixture is an archive of a release's data folder, plus a JSON file with the data that its user kept elsewhere. */

export const fixtureFolder = path.join(root, 'tests/releases/data');

/** Parts of the API that not every release has. */
export const features = [
  'backups',
  'notes',
  'protobuf',
  'tokens',
  'saved-comparisons',
  'checks',
  'saved-watches',
  'recorder',
  'restarts',
] as const;
export type Feature = (typeof features)[number];

export interface Fixture {
  readonly features: readonly Feature[];
  /** When the release stopped. */
  readonly at: number;
  /** Files in base64, by their format. */
  readonly exports: Readonly<Record<string, string>>;
  readonly planFile?: string;
  readonly token?: string;
  readonly cookie?: string;
  /** A time before another client changed /recorded. */
  readonly beforeOtherClient?: number;
}

export const password = 'a password of the fixtures';

export const loginConfig = `login: { users: true }
roles: [{ name: operators, who: ['group:sre'], can: [all] }]
approval: [{ paths: ['/guarded/**'] }]
`;
