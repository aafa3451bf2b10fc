import type { Entry } from '../word';

export const commands = {
  conf: [
    'Shows the settings that the server uses now.',
    'They can differ from `zoo.cfg`, for example if someone changed the file and did not restart the server. In an ensemble the answer also lists the members.',
    'Example: run it on each member to check that `tickTime` is the same everywhere. The Members page compares all settings.',
  ],
  cons: [
    'Lists all client connections with their session, traffic and latency.',
    'Use it to find the client that sends the most requests (`recved`) or waits longest for an answer (`maxlat`, in milliseconds).',
    'The answer has one line for each connection. With tens of thousands of connections the server needs some time for it.',
  ],
  crst: [
    'Resets the statistics of all connections.',
    'The figures in the answer of `cons` start at zero again. Connections and sessions continue.',
    'Example: reset before a load test, so that the figures show only the test.',
  ],
  dirs: [
    'Shows how many bytes the snapshots and the transaction logs use on disk.',
    '`datadir_size` is the size of the snapshots, `logdir_size` that of the logs. Apache’s server up to 3.8.3 and 3.9.1 has the two exchanged.',
    'If the size grows without end, old files are not purged. Set `autopurge.purgeInterval`.',
  ],
  dump: [
    'Lists the sessions and their ephemeral znodes.',
    'Example: to find out who holds a lock, search the answer for its path. The line above names the session.',
    'With many sessions the answer is long, and the server needs some time for it.',
  ],
  envi: [
    'Shows the environment of the server: its versions, host name, folders and memory.',
    'Example: compare the Java version of all members before an upgrade.',
    'The bundled server runs on Node.js. It reports Node.js under the names that begin with `java.`.',
  ],
  gtmk: [
    'Shows which kinds of events the server writes to its log at the level TRACE, as a number.',
    'Each bit of the number stands for one kind of event. The default is 306.',
    'The number has no effect unless the log of the server includes the level TRACE.',
  ],
  hash: [
    'Lists checksums of all data, each with the zxid at which it was taken.',
    'Two members with the same data have the same checksum at the same zxid. If they differ, their data differs. The Members page compares them.',
    'It exists from ZooKeeper 3.6 on. The server keeps one checksum for every 128 transactions.',
  ],
  isro: [
    'Shows whether the server accepts writes: `rw` or `ro`.',
    '`ro` means that the server is in read-only mode, because it has no quorum.',
    '`null` means that it serves no clients at the moment.',
  ],
  mntr: [
    'Lists the metrics of the server, such as latency, connections and the number of znodes.',
    'Each line has a name and a value, so monitoring programs can read it. The charts of this console are made from it.',
    'Some lines exist only on the leader. Example: `zk_synced_followers` is the number of followers that are up to date.',
  ],
  ruok: [
    'Asks whether the server process is running; the answer is `imok`.',
    'It says nothing about the ensemble. A member without a quorum also answers `imok`, although it serves no clients.',
    'Use `srvr` to check whether a member serves clients.',
  ],
  srst: [
    'Resets the statistics of the server.',
    'The latency and the numbers of packets start at zero again, in the answers of `srvr`, `stat` and `mntr`.',
    'Other monitoring reads the same figures and will see a jump.',
  ],
  srvr: [
    'Shows a summary of the server: version, role, zxid, latency, connections and number of znodes.',
    'It is the only word that members answer by default, and `zkServer.sh status` uses it.',
    'The latency counts from the start of the server or from the last `srst`.',
  ],
  stat: [
    'Shows the summary of `srvr` and one line for each client connection.',
    'If you need only the summary, use `srvr`. It costs the same with any number of connections.',
    'For more details of each connection, use `cons`.',
  ],
  stmk: [
    'Sets which kinds of events the server writes to its log at the level TRACE.',
    'The new value follows the word as eight bytes, so it cannot be typed in a terminal. This console does not offer it.',
    '`gtmk` shows the current value.',
  ],
  wchc: [
    'Lists the watches of each session.',
    'Example: a program does not react to a change. Look up its session to see whether it watches the znode at all.',
    'Watches on children are not included. With many watches the server pauses while it answers.',
  ],
  wchp: [
    'Lists the watched paths, each with the sessions that watch it.',
    'Example: look up a path before you change the znode, to see how many clients the change will notify.',
    'Watches on children are not included. With many watches the server pauses while it answers.',
  ],
  wchs: [
    'Shows the number of watches, of watched paths, and of connections that watch.',
    'Watches on children are not included. `zk_watch_count` in the answer of `mntr` counts all watches.',
    'It is cheap, so run it before `wchc` or `wchp` to see how long their answers will be.',
  ],
  apiv: [
    'Shows the version of the features that ClickHouse Keeper offers to its clients.',
    'Only ClickHouse Keeper has this word.',
    'Newer versions of Keeper list single features instead. See `ftfl`.',
  ],
  csnp: [
    'Makes ClickHouse Keeper write a snapshot now.',
    'Only ClickHouse Keeper has this word. The answer is the number of the last log entry that the snapshot will include.',
    'Example: write a snapshot before an upgrade, so that the next start is faster.',
  ],
  ftfl: [
    'Lists the features of ClickHouse Keeper and whether each is on.',
    'Only ClickHouse Keeper has this word.',
    'Example: check on all members that a feature is on before a client uses it.',
  ],
  lgif: [
    'Shows the state of ClickHouse Keeper’s log, such as its first, last and committed entry.',
    'Only ClickHouse Keeper has this word.',
    'Example: a member whose last committed entry stays behind the others is not catching up.',
  ],
  rqld: [
    'Asks ClickHouse Keeper to make this member the leader.',
    'Only ClickHouse Keeper has this word. The answer says only that the request was sent, not that the leader has changed.',
    'Example: move the leader away from a machine before you restart it.',
  ],
} as const satisfies Record<string, Entry>;
