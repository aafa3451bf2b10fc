export const currentLatency = {
  columns: { read: 'Read latency', write: 'Write latency' },
  kinds: { read: 'Read', write: 'Write', sync: 'Sync' },
  millis: '{value} ms',
  syncMark: '(sync)',
  full: {
    member:
      'The average of {kind, select, read {{count, plural, one {# read} other {# reads}}} other {{count, plural, one {# write} other {# writes}}}} that the member counted in the {period} until {time}.',
    probe:
      'The console’s {kind, select, read {read} write {write} other {sync}} probe at {time}, without the network round trip.',
    pending:
      'A lower bound: the console’s {kind, select, read {read} write {write} other {sync}} probe had no reply yet at {time}.',
  },
  point: {
    member:
      'The average of the {kind, select, read {reads} other {writes}} that the member counted, at the chart’s point of {time}.',
    probe:
      'The console’s {kind, select, read {read} write {write} other {sync}} probe at the chart’s point of {time}, without the network round trip.',
  },
  unknown: { title: 'Write latency unknown', short: 'Unknown' },
  unmeasured: {
    notServing: 'Not measured: no requests are being served.',
    probeOff: 'Not measured: the latency probe is off, and no such request was reported.',
    probeFails: 'Not measured: the latency probe has no session. The member’s page shows why.',
    noWrites:
      'No write was measured recently. Without the write probe, that needs mntr on ZooKeeper 3.6 or newer, and clients that write.',
    notRecently: 'Not measured in the last samples.',
  },
  trend: '{kind} latency in the last 15 minutes',
  advice: {
    form: 'To measure writes, turn on the write probe in <link>the cluster’s settings</link>.',
    file: 'To measure writes, set <code>writeProbe: true</code>{probes, select, off { and <code>latencyProbe: true</code>} other {}} for this cluster in the configuration file.',
    environment:
      'To measure writes, start the console with <code>ZOODECK_WRITE_PROBE=1</code>{probes, select, off { and <code>ZOODECK_LATENCY_PROBE=1</code>} other {}}.',
    ask: 'To measure writes, ask an administrator to turn on the write probe for this cluster.',
    cost: 'Each write probe adds a small transaction to the log, and changes no znode.',
    readOnly:
      'The console never sends writes to a read-only cluster. From ZooKeeper 3.6, members report their clients’ writes through mntr or the AdminServer.',
  },
  member: {
    title: 'Latency in detail',
    noWrite: 'Not measured: the member reported no write, and the write probe is off.',
    probeFault: 'The latency probe has no session:',
    network: 'Network round trip',
    networkHint: 'Between the console and this member. The probes’ times leave it out.',
    sinceStart: 'Since start, avg / max',
    sinceStartHint: 'All requests since the member started or its statistics were reset, as it reports them.',
  },
} as const;
