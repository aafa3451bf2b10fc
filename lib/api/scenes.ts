/** The guided scenes. Actions are in `lib/services/entry/guide`, and texts in `lib/i18n/<language>/guide.ts`. */

export interface Scene {
  readonly page: 'overview' | 'tree' | 'locks';
  readonly standalone: boolean;
  readonly sample?: true;
  /** The events in order. Each is reported when the console observes it. */
  readonly moments: readonly string[];
  /** The event that the user triggers with a button. */
  readonly cue?: string;
}

/** The znode that scenes work on. It is ephemeral, so it cannot outlive the console. */
export const guidePath = '/zoodeck-guide';

/** In the recommended order. */
export const scenes = {
  lock: { page: 'locks', standalone: true, sample: true, moments: ['stopped', 'next', 'back'] },
  configuration: {
    page: 'tree',
    standalone: true,
    sample: true,
    moments: ['shown', 'changed', 'learned', 'restored'],
  },
  leader: { page: 'overview', standalone: false, moments: ['stopped', 'elected', 'back'] },
  cutOff: { page: 'overview', standalone: false, moments: ['cut', 'elected', 'back'] },
  quorum: { page: 'overview', standalone: false, moments: ['stopped', 'refuses', 'elected', 'back'] },
  slowDisk: { page: 'overview', standalone: false, moments: ['before', 'one', 'two', 'after'] },
  versions: { page: 'tree', standalone: true, moments: ['made', 'saved', 'decided', 'gone'], cue: 'saved' },
  acl: { page: 'tree', standalone: true, moments: ['made', 'closed', 'refused', 'allowed', 'gone'] },
} as const satisfies Readonly<Record<string, Scene>>;

export type SceneId = keyof typeof scenes;
export type SceneEventOf<Id extends SceneId> = (typeof scenes)[Id]['moments'][number];
export const sceneIds = Object.keys(scenes) as SceneId[];
export const sceneOf = (id: SceneId): Scene => scenes[id];

export const isSceneId = (text: unknown): text is SceneId => sceneIds.some((id) => id === text);
