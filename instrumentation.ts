/** Next calls this once when the console's process starts. Requests wait for it, but the launcher does not. */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME !== 'nodejs') return;
  const { consoleHost } = await import('@/lib/config/host');
  const { startBackgroundWork } = await import('@/lib/services/start');
  const { loadFormClusters } = await import('@/lib/services/entry/managed-clusters/activation');
  const { startRecognizing } = await import('@/lib/services/core/identity/recognize');
  const { journalSafely } = await import('@/lib/services/core/journal/journal');
  await loadFormClusters();
  await startRecognizing();
  // Opening the journal adds up the sizes of all entries, which would later block requests.
  journalSafely(() => null);
  consoleHost().onStart(startBackgroundWork);
}
