/** Why the data of an application could not be read. Each text follows "because". */
export const unread = {
  disconnected: 'the console has no session with the cluster',
  timeout: 'the member did not answer in time',
  gone: '{path} does not exist',
} as const;
