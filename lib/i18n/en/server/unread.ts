/** Why the data of an application could not be read. */
export const unread = {
  hidden: 'The console may not read {path}.',
  tooManyReads: 'This needs more than {max} reads.',
  disconnected: 'The console has no session with the cluster.',
  timeout: 'The member did not answer in time.',
} as const;
