/** How the benchmarks measure, for `npm run bench -- --help`. The storms describe themselves. */
export const methodsHelp = `
Both servers run in turn under the same load, and sync their logs before they answer.
Members, console and clients share this machine, so keep it otherwise idle.

Parts:
  capacity   Saturates one member and three, with 16 connections of 64 outstanding requests.
             It creates znodes of 100 bytes, and sets and gets values of 1 KB. A reply
             counts only if its order, error code, size, and its path, version or value
             are right. The first wrong one ends the run. Apache's server is the newest
             release, with a heap of 2048 MB. Each server first runs each load for 15 s.
             The generator has one thread, so near 100 % of a core it is the limit.
  server     The bench's own client packs many requests into one packet.
  clients    Apache's C client sends values of 1 KB, each request separately. Its
             single-threaded library sends evenly, and the multithreaded one in bursts.
             CPU time is that of all members, and depends mostly on how many requests
             share a system call. Apache's server has its default heap of 1000 MB.
             Needs gcc, libzookeeper-mt-dev and libzookeeper-st2.
  memory     Resident memory after creating znodes of 100 bytes, and after a restart.
  start      The time and memory of a start from a snapshot of small znodes.
  sessions   10,000 sessions ping every 10 s.
  watches    The memory that 1,000,000 watches on 10,000 paths add.
  snapshot   The p99 of single writes before and during a snapshot.
  failover   The time from kill -9 of the leader to the next acknowledged write.
  resync     The time until a wiped follower serves, and the leader's p99 meanwhile.
  recover    zkData recover build for three members, compared with a server's start
             from the same source.
  trees      Search, sizes, ACL summary, backup, comparison and opening a snapshot, with
             znodes of 100 bytes that have the same ACL. A backup from members needs one
             request per znode, because multiRead cannot return ACLs. Binary values, and
             values that need a parser, would take longer.
  jobs       Jobs through the API, on one idle Apache member without a recorder. Each
             parent has 1,000 znodes of 100 bytes. The baselines are a plain client with
             transactions of 1,000 creates, and zkCli.sh deleteall.
  search     A search of plain JSON values, in turns with --release, from the recorder and
             from a member. Also the processor time of previews of changed values.
  pace       A search and a copy of 40,000 znodes, alone and beside a client that sends
             600 reads a second. It compares that client's p99.
  recorder   A recorder follows three members. The flood has transactions of 100 changes.
             On shared cores, the leader's extra CPU time is mostly noise.
  production A new console on the stage of npm run stage, and on a tenth of it. Relays count
             its requests, and each operation of a multiRead as a read. A reading is complete
             when the API has the stage's counts. The bench polls GET lenses for that and for
             findings, which a console may take for an open page. --baseline runs without
             masks. Takes about ten minutes.

Figures of the part console:
  scripts    The compressed JavaScript that pages load.
  feel       Everyday actions on a company's tree and a stock Apache server, from the press
             to the frame with the answer. The floor is a page without a framework that
             requests the znode, a text area, or Node's own start. A link's floor adds two
             round trips. The pointer rests on a hovered row or a link for 350 ms.
  typing     The time from a key to the next paint, for 120 keys in 500 KB of JSON.
  answers    The slowest response while 100 browsers watch 20 paths each, also with
             10,000 changes a second, and with 20 more browsers that open a week's charts.
  watches    The time from an acknowledged write to its row on the Watches page, with and
             without a recorder. Request counts include probes and the check of ACLs, so
             they vary more between two windows than between 1 and 100 users.
  turns      The same time for a quiet watch: alone, while another user's watch of 300,000
             znodes starts, and beside a flood in that watch.
  harm       The share of one core that browsers cost three Apache members. Windows with
             the console alternate with windows in which it is paused.
  rest       30 clusters of 3 members with active clients and no browser, compared with
             a program that only sends mntr and srvr.
  quiet      The console's requests over two minutes after a browser has left, including
             probes and pings. The tree has about 4,000 znodes of Dubbo, Kafka and Spring.
             A client reads or sets one value five times a second. On 3.4, the figure
             leaves out the requests that set the watches once.
  fleet      500 clusters of 3 members, in the second minute after the start. Stand-ins
             replay Apache's four-letter words, and forward the latency probe's sessions
             to one real member. A second console runs with latencyProbe: false.
  access     Reading a value with 100 roles: the fastest tenth of 4,000 requests, without HTTP.
  charts     Compares the charts with what independent clients record. The disks' delay
             goes from 10 to 300 ms and back, each time just after a sample. Times are until
             the charts and the Overview show it. With only srvr, they are the followers',
             because a leader's sync does not wait. Takes about five minutes.
  aged       The longest stalls with 50 clusters and every table at its retention limit.
             Fails above 250 ms. Needs Linux, and takes about ten minutes.

npm run test:all -- lenses/long/cost counts the reads for each application's large tree.`;
