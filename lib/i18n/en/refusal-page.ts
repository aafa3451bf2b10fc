/** The page that the launcher shows a browser instead of the API's error body (lib/launch/refuse.ts). */
export const refusalPage = {
  host: {
    title: 'The console does not answer to this host name',
    next: 'Open it at the address that it printed at the start, or start it with this name in ZOODECK_ALLOWED_HOSTS.',
  },
  request: {
    title: 'The request is not valid',
    next: 'Check the address. Behind a proxy, also check the headers that the proxy adds.',
  },
  starting: { title: 'The console is starting', next: 'Try again in a few seconds.' },
} as const;
