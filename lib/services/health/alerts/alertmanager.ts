import 'server-only';
import { z } from 'zod';
import type { Secret } from '@/lib/config/secret';
import { fingerprintOf, type Labels, type PostableAlert } from './alertmanager-labels';
import { requestTarget, type TargetRequest } from './request';

/**
 * Keeps one Alertmanager up to date through its API v2. Alertmanager holds alerts only in memory, and resolves each at
 * its `endsAt`, so they are sent again while they fire.
 */

const resendMs = 60_000;
/** An alert survives this much downtime of the console. */
const validMs = 5 * resendMs;
const batchMax = 200;
const author = 'Zoodeck';

export interface MirroredSilence {
  readonly labels: Labels;
  readonly until: number;
  /** A user expired it in an Alertmanager, so it is not created again. */
  readonly isExpiredByUser: boolean;
  readonly noteExpired: () => void;
}

interface OwnSilence {
  readonly id: string;
  readonly key: string;
  readonly until: number;
  readonly comment: string;
  readonly isExpired: boolean;
}

const silenceList = z.array(
  z.object({
    id: z.string(),
    createdBy: z.string(),
    comment: z.string(),
    endsAt: z.string(),
    status: z.object({ state: z.string() }),
    matchers: z.array(z.object({ name: z.string(), value: z.string() })),
  }),
);
const addedSilence = z.object({ silenceID: z.string() });

const timeText = (at: number): string => new Date(at).toISOString();
const commentOf = ({ until }: MirroredSilence): string =>
  `Silenced in the Zoodeck console until ${timeText(until)}. Its Alerts page ends the silence.`;
const byFingerprint = <Item extends { readonly labels: Labels }>(items: readonly Item[]) =>
  new Map(items.map((item) => [fingerprintOf(item.labels), item]));

export class Alertmanager {
  authorization: Secret | null = null;
  /** The alerts that it may hold, with the last attempt to send each. */
  private readonly posted = new Map<string, { alert: PostableAlert; at: number }>();
  private readonly mirrored = new Map<string, { until: number; id: string | null }>();
  private hasMirrored = false;
  private checkedAt = -Infinity;

  constructor(private readonly url: Secret) {}

  /**
   * Sends what changed or is due again, and returns false if that was nothing. After a failure it sends everything, even
   * an empty list, to see whether Alertmanager is back.
   */
  async update(
    alerts: readonly PostableAlert[],
    silences: readonly MirroredSilence[],
    now: number,
    hasFailed: boolean,
  ): Promise<boolean> {
    // Silences go first, so that no silenced alert notifies. Their failure must not hold back the alerts.
    const posts = this.hasChanges(alerts, now) || hasFailed;
    const checksAll = posts || Math.abs(now - this.checkedAt) >= resendMs;
    const [mirrored] = await Promise.allSettled([this.mirror(silences, now, checksAll)]);
    if (posts) await this.postChanges(alerts, now);
    if (mirrored.status === 'rejected') throw mirrored.reason;
    return posts || mirrored.value;
  }

  /** Sends an alert that Alertmanager resolves by itself. */
  async postOnce(alert: PostableAlert, now: number): Promise<void> {
    await this.post([{ alert, endsAt: now + validMs }], now);
  }

  private hasChanges(alerts: readonly PostableAlert[], now: number): boolean {
    const { posted } = this;
    const firing = byFingerprint(alerts);
    for (const [key, { at }] of posted) if (now - at > validMs && !firing.has(key)) posted.delete(key);
    const isDue = (key: string) => Math.abs(now - (posted.get(key)?.at ?? -Infinity)) >= resendMs;
    return posted.keys().some((key) => !firing.has(key)) || firing.keys().some(isDue);
  }

  private async postChanges(alerts: readonly PostableAlert[], now: number): Promise<void> {
    const { posted } = this;
    const firing = byFingerprint(alerts);
    const ended = [...posted].filter(([key]) => !firing.has(key));
    // Noted before the request, because Alertmanager may receive it even if the response is lost.
    for (const [key, alert] of firing) posted.set(key, { alert, at: now });
    await this.post(
      [
        ...firing.values().map((alert) => ({ alert, endsAt: now + validMs })),
        ...ended.map(([, { alert }]) => ({ alert, endsAt: now })),
      ],
      now,
    );
    for (const [key] of ended) posted.delete(key);
  }

  private async post(alerts: readonly { alert: PostableAlert; endsAt: number }[], now: number) {
    const bodies = alerts.map(({ alert: { since, ...alert }, endsAt }) => ({
      ...alert,
      startsAt: timeText(Math.min(since, now)),
      endsAt: timeText(endsAt),
    }));
    do await this.request('alerts', { method: 'POST', body: bodies.splice(0, batchMax) });
    while (bodies.length > 0);
  }

  /**
   * Alertmanager repeats the notifications of a firing alert, so it needs the console's silences too. `checksAll` also looks for those
   * that it has lost. Returns whether anything has changed.
   */
  private async mirror(
    silences: readonly MirroredSilence[],
    now: number,
    checksAll: boolean,
  ): Promise<boolean> {
    const { mirrored } = this;
    const wanted = byFingerprint(silences);
    for (const [key, { until }] of mirrored) if (until <= now) mirrored.delete(key);
    const keys = [...new Set([...wanted.keys(), ...mirrored.keys()])];
    const isChanged = (key: string): boolean => wanted.get(key)?.until !== mirrored.get(key)?.until;
    let hasChanged = keys.some(isChanged);
    if (hasChanged || (checksAll && keys.length > 0)) {
      const existing = Map.groupBy(await this.ownSilences(), ({ key }) => key);
      this.checkedAt = now;
      for (const key of keys) {
        const silence = wanted.get(key);
        const own = existing.get(key) ?? [];
        if (isChanged(key)) await this.replace(key, silence, own);
        else if (await this.restore(key, silence!, own)) hasChanged = true;
      }
    }
    this.hasMirrored = true;
    return hasChanged;
  }

  private async replace(
    key: string,
    silence: MirroredSilence | undefined,
    own: readonly OwnSilence[],
  ): Promise<void> {
    const same = own.find(({ isExpired, until }) => !isExpired && until === silence?.until);
    // After the console's start, only the comment shows that an expired silence is the one that is still wanted.
    const earlier = this.hasMirrored
      ? undefined
      : own.find(({ comment }) => comment === (silence && commentOf(silence)));
    if (silence !== undefined) {
      const id = (same ?? earlier)?.id ?? (silence.isExpiredByUser ? null : await this.addSilence(silence));
      if (same === undefined && earlier?.isExpired === true) silence.noteExpired();
      this.mirrored.set(key, { until: silence.until, id });
    }
    const keptId = silence && this.mirrored.get(key)?.id;
    try {
      for (const { id, isExpired } of own)
        if (!isExpired && id !== keptId)
          await this.request(`silence/${encodeURIComponent(id)}`, { method: 'DELETE' });
    } catch (error) {
      // No silence has this end, so the next round tries again.
      this.mirrored.set(key, { until: Infinity, id: null });
      throw error;
    }
    if (silence === undefined) this.mirrored.delete(key);
  }

  /** Creates a silence again if Alertmanager has lost it, and returns whether it did. One that a user expired is still listed. */
  private async restore(key: string, silence: MirroredSilence, own: readonly OwnSilence[]): Promise<boolean> {
    if (silence.isExpiredByUser || own.some(({ isExpired }) => !isExpired)) return false;
    if (own.some(({ id }) => id === this.mirrored.get(key)?.id)) {
      silence.noteExpired();
      return false;
    }
    this.mirrored.set(key, { until: silence.until, id: await this.addSilence(silence) });
    return true;
  }

  private async ownSilences(): Promise<OwnSilence[]> {
    return silenceList
      .parse(await this.request('silences', { method: 'GET' }))
      .filter(({ createdBy }) => createdBy === author)
      .map(({ id, matchers, endsAt, comment, status }) => ({
        id,
        key: fingerprintOf(Object.fromEntries(matchers.map(({ name, value }) => [name, value]))),
        until: Date.parse(endsAt),
        comment,
        isExpired: status.state === 'expired',
      }));
  }

  private async addSilence(silence: MirroredSilence): Promise<string> {
    const { labels, until } = silence;
    const body = {
      matchers: Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false })),
      // Long ago, so that it starts at once even if the clocks differ.
      startsAt: timeText(1_000),
      endsAt: timeText(until),
      createdBy: author,
      comment: commentOf(silence),
    };
    return addedSilence.parse(await this.request('silences', { method: 'POST', body, readsReply: true }))
      .silenceID;
  }

  private request(resource: string, request: TargetRequest): Promise<unknown> {
    const url = new URL(this.url.reveal());
    url.pathname = `${url.pathname.replace(/(\/api\/v2(\/alerts)?)?\/?$/, '')}/api/v2/${resource}`;
    return requestTarget(url.href, { ...request, authorization: this.authorization });
  }
}
