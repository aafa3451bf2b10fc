/** Why the data of an application could not be read. Each text follows "because". */
export const unread = {
  disconnected: 'the console has no session with the cluster',
  timeout: 'the member did not answer in time',
  missedEvents: 'the console has not yet read the changes during a reconnect',
  gone: '{path} does not exist',
} as const;
