/** Add cluster: the offers around its form. */
export const connect = {
  title: 'Connect to ZooKeeper',
  own: 'Your cluster',
  another: 'Another cluster',
  exists: 'This address has already been added as <link></link>.',
  local: {
    title: '{count, plural, one {A server is} other {An ensemble is}} running on this computer',
    open: 'Open tree',
    roles: {
      leader: '{count, plural, one {# leader} other {# leaders}}',
      follower: '{count, plural, one {# follower} other {# followers}}',
      observer: '{count, plural, one {# observer} other {# observers}}',
      standalone: 'standalone',
      readOnly: 'read-only',
    },
    znodes: '{count, plural, one {# znode} other {# znodes}}',
    separator: ', ',
    notServing: 'A server on this computer is not serving requests',
    notServingNext: 'It is starting, or it has no quorum. Start the other members of its ensemble.',
    check: 'Check again',
  },
  bundled: {
    title: 'Try the bundled {kind, select, single {server} other {ensemble}}',
    isStopped: 'The bundled {kind, select, single {server} other {ensemble}} is stopped',
    keptData: 'Its data is kept.',
    whereToStart: 'Start it under Add cluster',
    onFreePorts: 'Three voters and an observer, on free ports.',
    onPorts:
      '{kind, select, single {One standalone server} other {Three voters and an observer}}, on <where></where>',
    start: 'Start',
    starting: 'Starting…',
    running: 'The bundled {kind, select, single {server} other {ensemble}} is running',
    open: 'Open',
    stop: 'Stop',
    stopNamed: 'Stop {kind, select, single {server} other {ensemble}}',
    stopTitle: 'Stop the bundled {kind, select, single {server} other {ensemble}}?',
    stopText:
      'Its clients lose their connection, and its data stays. It remains stopped, also after a restart of the console, until you start it under Add cluster.',
    stopped: 'Stopped the bundled {kind, select, single {server} other {ensemble}}',
    failures: {
      portTaken:
        'Another program uses port {port}, and the bundled servers cannot change their ports. Stop that program, and try again.',
      folderInUse:
        'Another server (process {pid}) uses the folder {folder}. Stop that server, and try again.',
    },
  },
} as const;
