/**
 * The guided scenes as data: what the person sees, in which order, and where. What they do to the ensemble is in
 * `lib/services/entry/guide`, their words in `lib/i18n/<language>/guide.ts`.
 */

export interface Scene {
  /** The page on which it can be watched. */
  readonly page: 'overview' | 'tree' | 'locks';
  /** Whether it makes sense with one standalone server, too. */
  readonly standalone: boolean;
  /** It needs the clients of the living sample. */
  readonly sample?: true;
  /** What happens, in this order; each is told with its facts when the console has seen it. */
  readonly moments: readonly string[];
  /** The moment that the person causes by another button, when ready. */
  readonly cue?: string;
}

/** The znode of scenes about one. It is ephemeral, so it is gone with the console at the latest. */
export const guidePath = '/zoodeck-guide';

/** In the order in which they teach best. */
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
export type MomentOf<Id extends SceneId> = (typeof scenes)[Id]['moments'][number];
export const sceneIds = Object.keys(scenes) as SceneId[];
export const sceneOf = (id: SceneId): Scene => scenes[id];

export const isSceneId = (text: unknown): text is SceneId => sceneIds.some((id) => id === text);
