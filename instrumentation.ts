import { hasHost, noHostMessage } from '@/lib/config/host';

/**
 * Next calls this once when the console's process starts, and requests wait for it. It has its own copy of every module
 * that it imports, so a built console prepares the services through a route instead (lib/launch/route-loader.ts).
 */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME !== 'nodejs') return;
  // oxlint-disable-next-line no-console -- Only the launcher has a log.
  if (!hasHost()) console.error(`\n${noHostMessage}\n`);
  else if (process.env.NODE_ENV === 'development') {
    const { prepareServices } = await import('@/lib/services/start');
    await prepareServices();
  }
}
