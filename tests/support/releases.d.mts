type Line = '3.9' | '3.8' | '3.5' | '3.4';
type LongTierLine = '3.7' | '3.6' | '3.4.14';
export const releases: Readonly<Record<`ZooKeeper ${Line}` | 'Curator' | 'kazoo', string>>;
export const longTierReleases: Readonly<Record<`ZooKeeper ${LongTierLine}`, string>>;
export function releaseFolder(
  name: `zookeeper-${Line | LongTierLine}` | 'curator' | 'netty' | 'kazoo',
): string;
export function releasesReady(print: (line: string) => void, tier?: 'system' | 'long'): Promise<boolean>;
export const cacheFolder: string;
