import { z } from 'zod';
import { sceneIds } from './scenes';
import { epochMs } from './common';

/**
 * Guided scenes, only for the ensemble that `npm start` launched. GET /guide returns the available scenes and the
 * current or last run. POST starts a scene, PUT continues one that waits for the user, and DELETE stops it early.
 */
export const sceneId = z.enum(sceneIds);

/** An event that the console observed during the scene. */
export const sceneEvent = z.object({
  id: z.string(),
  at: epochMs,
  /** Parameters for the scene's texts. `ms` is a duration. */
  facts: z.record(z.string(), z.string().or(z.number())),
});
export type SceneEvent = z.infer<typeof sceneEvent>;

export const sceneRun = z.object({
  scene: sceneId,
  startedAt: epochMs,
  /** `ended`: the user stopped it early. In every state except `running`, all injected failures have been undone. */
  state: z.enum(['running', 'done', 'ended', 'failed']),
  moments: z.array(sceneEvent),
  fault: z.string().nullable(),
});
export type SceneRun = z.infer<typeof sceneRun>;

export const guideResponse = z.object({ scenes: z.array(sceneId), run: sceneRun.nullable() });
export type GuideResponse = z.infer<typeof guideResponse>;

export const playRequest = z.object({ scene: sceneId });
