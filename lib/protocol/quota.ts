/**
 * ZooKeeper stores quotas in the tree: `/zookeeper/quota` + path + `/zookeeper_limits` has the limits, and
 * `…/zookeeper_stats` has the usage. Each server updates the usage in place while it applies changes, without a
 * transaction and without changing version or mzxid. The text format is Apache's `StatsTrack`. Pure.
 */
export const quotaRoot = '/zookeeper/quota';
export const limitsName = '/zookeeper_limits';
export const statsName = '/zookeeper_stats';

/** Limits on znodes (including the quota's own) and data bytes; −1 is unlimited. Soft limits are only logged. */
export interface Limits {
  readonly count: number;
  readonly bytes: number;
  readonly countHard: number;
  readonly bytesHard: number;
}

export const noLimits: Limits = { count: -1, bytes: -1, countHard: -1, bytesHard: -1 };

/** Parses `count=5,bytes=-1=;byteHardLimit=100;countHardLimit=10`. A missing or non-numeric value becomes −1. */
export function parseLimits(text: string): Limits {
  const values = new Map<string, number>();
  for (const part of text.split(/[,;]/)) {
    const [key, value] = part.split('=');
    const number = Number(value);
    if (key !== undefined && value !== undefined && value !== '' && Number.isFinite(number))
      values.set(key, number);
  }
  const of = (key: string) => values.get(key) ?? -1;
  return {
    count: of('count'),
    bytes: of('bytes'),
    countHard: of('countHardLimit'),
    bytesHard: of('byteHardLimit'),
  };
}

/** Whether a text has the form that Apache's members can parse. They parse it while they apply a transaction. */
export const isLimitsText = (text: string): boolean =>
  /^count=-?\d{1,19},bytes=-?\d{1,19}(=?(;[A-Za-z]{1,40}=-?\d{1,19}){1,8})?$/.test(text);

export const limitNames = ['count', 'countHard', 'bytes', 'bytesHard'] as const;

/** An absent side has no limit. */
export interface ChangedLimit {
  readonly field: keyof Limits;
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** Compares two texts of limits, of which null is no quota. Returns nothing if one has another format. */
export function changedLimits(before: string | null, after: string | null): ChangedLimit[] {
  if ([before, after].some((text) => text !== null && !isLimitsText(text))) return [];
  const old = parseLimits(before ?? '');
  const now = parseLimits(after ?? '');
  const shown = (limit: number) => (limit < 0 ? undefined : String(limit));
  return limitNames
    .filter((field) => old[field] !== now[field])
    .map((field) => ({ field, before: shown(old[field]), after: shown(now[field]) }));
}

/** Formats the limits as Apache's zkCli does. */
export function limitsText({ count, bytes, countHard, bytesHard }: Limits): string {
  return `count=${count},bytes=${bytes}=;byteHardLimit=${bytesHard};countHardLimit=${countHard}`;
}

/** The initial value of the stats znode. The server counts the real usage when it applies the create. */
export const unusedText = limitsText({ ...noLimits, count: 0, bytes: 0 });

export function limitsPath(path: string): string {
  return `${quotaRoot}${path}${limitsName}`;
}

export function statsPath(path: string): string {
  return `${quotaRoot}${path}${statsName}`;
}
