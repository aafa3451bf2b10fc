type Line = '3.9' | '3.8' | '3.7' | '3.6' | '3.5' | '3.4.14' | '3.4';
export const releases: Readonly<Record<`ZooKeeper ${Line}` | 'Curator' | 'kazoo', string>>;
export function releaseFolder(name: `zookeeper-${Line}` | 'curator' | 'netty' | 'kazoo'): string;
export const cacheFolder: string;
