import type { Word } from '../word';

export const guarantees = {
  order: [
    'Order',
    'Changes of one client take effect in the order in which it sent them.',
    'All members apply all changes in the same order, the order of their zxids.',
    'Example: a program writes new settings and then creates `/config/ready`. A client that sees `ready` also sees the new settings.',
  ],
  atomicity: [
    'Atomicity',
    'A change succeeds completely or not at all.',
    'No client ever reads half of a value. Several changes can be put into one transaction, and then all of them happen or none.',
    'Example: a program moves a task from `/todo` to `/done`. With one transaction the task can neither get lost nor exist twice if the program crashes in between.',
  ],
  singleImage: [
    'Single image',
    'A client never sees older data than before, even if it changes to another member.',
    'The client sends the new member the last zxid that it has seen. A member that is behind refuses the connection, and the client tries another one.',
    'Two different clients can still see different states at the same moment, because one member can be slightly behind the other.',
  ],
  reliability: [
    'Reliability',
    'A confirmed change stays until someone changes it again.',
    'ZooKeeper confirms a change only when a quorum has it on disk. So it survives a restart of all members and the loss of a minority.',
    'If the connection breaks before the answer arrives, the client does not know the result. It must read the znode to find out.',
  ],
  timeliness: [
    'Timeliness',
    'A client sees a change within a limited time, or it learns that it is disconnected.',
    'The limit is some tens of seconds. Usually a change is visible within milliseconds.',
    'A member that loses the leader stops serving its clients, so nobody reads old data for long. A client that cannot wait calls `sync` before it reads.',
  ],
} as const satisfies Record<string, Word>;

export const uses = {
  lock: [
    'Lock',
    'A lock makes sure that only one client at a time does something.',
    'Each client creates an ephemeral sequential znode below the lock. The lowest number holds the lock. Each of the others watches the znode before its own, so only the next one wakes up.',
    'If the holder crashes, its session ends, its znode disappears, and the next client gets the lock.',
    'A holder that pauses for too long can lose the lock without noticing. If that would do harm, pass the number of its znode along with each action, and refuse lower numbers.',
  ],
  leaderElection: [
    'Leader election of programs',
    'Several instances of a program use ZooKeeper to choose the one that leads.',
    'It works like a lock: the instance with the lowest number leads, and the next one takes over when it disappears.',
    'Example: three schedulers run, but only the leader starts jobs. If it crashes, another one continues within seconds.',
    'This is not the election of ZooKeeper’s own leader, which the members hold among themselves.',
  ],
  discovery: [
    'Service discovery',
    'Services register in ZooKeeper, and clients look up which ones are running.',
    'Each instance creates an ephemeral znode with its address. Clients list the children of the parent and watch them.',
    'Example: `/services/payment` has three children. One instance crashes, its znode disappears after the session timeout, and clients use the other two.',
  ],
  configuration: [
    'Configuration',
    'Programs keep shared settings in znodes and learn of each change through a watch.',
    'All instances use the same settings, and nobody has to restart them after a change.',
    'Example: someone raises `/config/shop/limit` from 100 to 200. Each instance gets an event, reads the new value and applies it.',
  ],
  queue: [
    'Queue',
    'Sequential znodes below one parent form a queue: the lowest number is the next task.',
    'A producer creates a znode for each task. A consumer takes the one with the lowest number and deletes it.',
    'It suits a few tasks that must not be lost. For many messages use a message broker, because ZooKeeper keeps everything in memory.',
  ],
  uniqueIds: [
    'Unique ids',
    'ZooKeeper gives out numbers that no two clients can get.',
    'A client creates a sequential znode and uses the number in its name. Another way is to write to a znode and use its new version.',
    'Example: each new worker gets its number from `/ids/worker-`. Two workers that start in the same moment still get different numbers.',
  ],
} as const satisfies Record<string, Word>;
