import type { Word } from '../word';

export const clients = {
  session: [
    'Session',
    'A session connects one client with the ensemble and survives a change of the member.',
    'If the connection breaks, the client connects to another member and continues its session. Ephemeral znodes stay as long as the session.',
    'The session ends when the client closes it. It expires when the ensemble has not heard from the client for the session timeout.',
    'Example: a program pauses for 30 seconds and its timeout is 10 seconds. The session expires, and another client gets its lock. The program learns of it only when it reconnects.',
  ],
  sessionTimeout: [
    'Session timeout',
    'The session timeout is how long a client may be silent before the ensemble ends its session.',
    'The client asks for a timeout. The server keeps it between `minSessionTimeout` and `maxSessionTimeout`, which are 2 and 20 ticks by default.',
    'A short timeout frees the locks of a crashed program quickly, but a short pause can already end the session. A long timeout does the opposite. Common values are 10 to 60 seconds.',
    'Idle clients send pings, so silence means trouble.',
  ],
  watch: [
    'Watch',
    'A watch notifies a client when a znode changes.',
    'The client sets a watch with a read. The event names the path and the kind of change, not the new value, so the client reads again.',
    'A normal watch fires once and must be set again. If the znode changes twice in a short time, the client may see only the second value. Persistent watches, from ZooKeeper 3.6 on, stay until they are removed.',
    'Example: ten programs watch `/config/limits`. Someone saves a new value, all ten get an event, and each reads the new value.',
  ],
  localSession: [
    'Local session',
    'A local session is known only to the member that the client is connected to.',
    'It costs no write in the ensemble, which helps when very many clients only read. It cannot move to another member and cannot own ephemeral znodes.',
    '`localSessionsEnabled` turns local sessions on. With `localSessionsUpgradingEnabled` a session becomes a normal one when it needs an ephemeral znode.',
  ],
  sync: [
    'Sync',
    'A sync makes a member catch up with the leader before it answers the next read.',
    'Members answer reads from their own memory and can be a moment behind. After a sync, a read shows every change that was confirmed before the sync.',
    'Example: one program writes a value and calls another program, which reads it from another member. With a sync first, the second program is sure to see the new value.',
    'In the tree of this console, the switch “Sync first” does this.',
  ],
  chroot: [
    'Chroot',
    'A chroot is a path that a client uses as if it were the root of the tree.',
    'It is the end of the connection string. Example: with `zoo1:2181,zoo2:2181/kafka` the client reads `/brokers`, and ZooKeeper returns `/kafka/brokers`.',
    'So several programs can share one ensemble without conflicts. A chroot does not protect anything. Only ACLs do that.',
  ],
} as const satisfies Record<string, Word>;
