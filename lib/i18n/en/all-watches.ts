export const allWatches = {
  title: 'Watches of all users',
  about: 'Watches of the same znodes share their cost, and each row shows all of it.',
  path: 'Path',
  owner: 'Owner',
  everyone: 'Everyone',
  script: '{streams, plural, =0 {Script, disconnected} one {Script} other {Script, # streams}}',
  target: 'Sends to {target}',
  znodes: 'Znodes',
  bytes: 'Values',
  readsPerMinute: 'Reads per minute',
  notCounted: 'Not counted. The watch is not active, is above a limit, or uses the recorder.',
  actions: 'Actions',
  none: 'Nobody watches this cluster',
  noneNext: 'The watches of users and the streams of scripts appear here.',
  endOf: 'End the watch of {path} ({owner})',
  end: 'End watch',
  endTitle: 'End the watch of {path}?',
  endText:
    'Its owner ({owner}) gets no more changes from it, and can add it again. Recorded changes stay in the history.',
  endScript:
    'Its streams close. A script that reconnects starts the watch again, unless you delete its token.',
} as const;
