/**
 * Loaded into the bundled server, and into the launcher under `npm run dev`. When the parent exits for any reason, the
 * IPC channel closes and the process stops as on SIGTERM. An orphan would keep its port and its data locked. The signal
 * is emitted instead of sent, because Windows kills a process immediately on a signal.
 */
process.on('disconnect', () => {
  if (!process.emit('SIGTERM', 'SIGTERM')) process.exit(128 + 15);
});
process.channel?.unref();
