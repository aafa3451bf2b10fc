import { formatConnectionString, parseConnectionString } from '@/lib/base/connection-string';
import { openClusterClient, type ClusterClientHandle, type ClusterClientOptions } from './cluster-client';

/** Quotas are stored outside of every chroot, so a client with one needs a second session for them. */

export interface QuotaClient extends Pick<ClusterClientHandle, 'run' | 'pace'> {
  /** The chroot of the first session, or `/`. */
  readonly chroot: string;
}

export async function withQuotaClient<Result>(
  cluster: ClusterClientHandle,
  options: ClusterClientOptions,
  readOnly: boolean,
  work: (client: QuotaClient) => Promise<Result>,
): Promise<Result> {
  const { run, pace } = cluster;
  const connection = parseConnectionString(options.server);
  if (typeof connection === 'string' || connection.chroot === '') return work({ run, pace, chroot: '/' });
  const server = formatConnectionString({ ...connection, chroot: '' });
  using outside = openClusterClient({ ...options, server }, readOnly);
  return await work({ run: outside.run, pace, chroot: connection.chroot });
}
