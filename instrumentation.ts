/**
 * Next calls this once when the console's process starts, and requests wait for it. It has its own copy of every module
 * that it imports, so a built console prepares the services through a route instead (lib/launch/route-loader.ts).
 */
export async function register(): Promise<void> {
  if (process.env.NODE_ENV === 'development' && process.env.NEXT_RUNTIME === 'nodejs') {
    const { prepareServices } = await import('@/lib/services/start');
    await prepareServices();
  }
}
