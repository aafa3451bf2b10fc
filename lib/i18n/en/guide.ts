/**
 * Texts of the guide. The browser loads them lazily, with the guide. `{ms}` is a duration, the other
 * names in braces are facts of the scene (lib/services/entry/guide/scripts.ts).
 */
export const guide = {
  title: 'ZooKeeper at work',
  intro:
    'Each scene takes less than a minute. You cause something on the members that run on this computer, watch it on the real pages, and read what it is for. Everything is undone automatically.',
  close: 'Close the guide',
  all: 'All scenes',
  goTo: { overview: 'Open Overview', tree: 'Open Tree', locks: 'Open Locks' },
  more: 'Two more scenes appear while the sample clients run: a lock that changes hands, and a change that reaches everybody. You can start them on the overview.',
  watch: 'What to watch',
  happens: 'What happens',
  why: 'Why',
  use: 'What it is for',
  end: 'End now',
  again: 'Play again',
  next: 'Next: {title}',
  ended: 'You ended the scene. Everything is as before.',
  failed: 'The scene could not finish. What it did was undone.',
  busy: 'Another scene is playing: {title}',
  unread: 'The scenes could not be loaded',
  scenes: {
    lock: {
      title: 'Stop the holder of a lock',
      summary: 'The next in line gets it automatically.',
      what: 'Three sample workers write the same report. Only the one with the lock may work. What if it dies with the lock? The button ends the worker that has it, as a crash would.',
      watch: 'The lock nightly-report: who holds it, and who is next?',
      act: 'Stop the holder',
      moments: {
        stopped: {
          waits: 'The holder is stopped',
          done: '{name} held {path} and was stopped. It could not release the lock.',
        },
        next: {
          waits: 'ZooKeeper waits for a sign of life',
          done: '{name} has the lock now, {ms} later.',
        },
        back: { waits: 'The stopped worker starts again', done: '{name} runs again and waits for its turn.' },
      },
      why: 'The lock is an ephemeral znode. It belongs to the session of the worker. When ZooKeeper hears nothing from a client for some seconds, it ends the session and deletes the znode. A watch then wakes the next in the queue.',
      use: 'Jobs that must not run twice: a nightly report, a payment, a migration. No person has to free a lock after a crash.',
    },
    configuration: {
      title: 'Change a configuration',
      summary: 'All programs learn of it at once.',
      what: 'Two sample programs use the same configuration. Nobody restarts them, and they do not poll. The button opens the configuration and changes a number in it.',
      watch: 'The value in the tree: one number will change.',
      act: 'Change the configuration',
      moments: {
        shown: { waits: 'The configuration is opened', done: '{path} has version {version}.' },
        changed: {
          waits: 'In a moment its number changes',
          done: 'The number was changed. That is version {version}.',
        },
        learned: { waits: 'The programs learn of it', done: '{names} had the new version within {ms}.' },
        restored: {
          waits: 'The old value comes back soon',
          done: 'The old value is back, and they know that, too.',
        },
      },
      why: 'Each program set a watch when it read the value. ZooKeeper notifies it once when the value changes. The program reads the new value and sets the next watch.',
      use: 'Switch a feature on, change a limit, or name another database for hundreds of servers at once, without a restart.',
    },
    leader: {
      title: 'Stop the leader',
      summary: 'The others elect a new one.',
      what: 'Three members vote. One of them is the leader, and every change goes through it. What if it crashes? The button kills its process for 10 seconds.',
      watch: 'The roles in the list of members. Who leads next?',
      act: 'Stop the leader',
      moments: {
        stopped: {
          waits: 'The leader is killed',
          done: '{member}, the leader of epoch {epoch}, was killed.',
        },
        elected: {
          waits: 'The others elect a leader',
          done: '{member} leads now, in epoch {epoch}. There was no leader for {ms}.',
        },
        back: {
          waits: 'The old leader starts again',
          done: '{member} is back. It follows the new leader and has loaded what it missed.',
        },
      },
      why: 'Two of three voters are still a majority. They chose one with the newest data, so no confirmed change was lost. The epoch counts the leaders. If an old leader wakes up, the others refuse its messages, because its epoch is lower.',
      use: 'A server may crash, or restart for an update, and your programs continue. Their clients reconnect to another member automatically.',
    },
    cutOff: {
      title: 'Cut the leader off',
      summary: 'There are never two leaders.',
      what: 'A network cable breaks. The leader still runs, but it no longer reaches the others. Could there be two leaders now, with different data? The button cuts its connections to the other members for 10 seconds.',
      watch: 'The old leader in the list of members. It runs, but does it still serve?',
      act: 'Cut the leader off',
      moments: {
        cut: {
          waits: 'The leader loses its connections',
          done: '{member} reaches nobody. It gave up the lead and refuses its clients.',
        },
        elected: {
          waits: 'The others elect a leader',
          done: '{member} leads now, in epoch {epoch}. Epoch {old} is over for good.',
        },
        back: {
          waits: 'The connections come back',
          done: '{member} is connected again and follows the new leader.',
        },
      },
      why: 'A leader needs a majority behind it. Alone, it cannot know what the others decide, so it stops instead of giving answers that may be wrong. Two groups can never both have a majority.',
      use: 'Programs ask ZooKeeper who may do something, such as write to a database. That is only safe because a broken network never gives two different answers.',
    },
    quorum: {
      title: 'Lose the majority',
      summary: 'Nobody serves until it is back.',
      what: 'One of three voters may fail. What if two fail at once? The button kills two of them for 10 seconds. The console loses its connection for that time, as every program would.',
      watch: 'The first lines of the overview. They say what is wrong and what to do.',
      act: 'Stop two voters',
      moments: {
        stopped: { waits: 'Two voters are killed', done: '{first} and {second} were killed.' },
        refuses: {
          waits: 'The last voter notices it',
          done: '{member} runs, but refuses all clients: one of three is not a majority.',
        },
        elected: {
          waits: 'The two start again',
          done: '{member} leads, in epoch {epoch}. ZooKeeper was unavailable for {ms}.',
        },
        back: { waits: 'All members serve', done: 'All members serve again, with all their data.' },
      },
      why: 'A change is confirmed when a majority has it on disk. With one voter left, nobody can know whether it has the newest data. It waits for another one and loses nothing.',
      use: 'Three voters survive the loss of one, five that of two. Four are no better than three. Put them in different racks or buildings, so that one accident does not take the majority.',
    },
    slowDisk: {
      title: 'Slow a disk',
      summary: 'One slow disk delays nobody. Two delay everybody.',
      what: 'Each member writes each change to its disk before it confirms it. The button makes the disk of one follower slow for 12 seconds, then that of a second one. Meanwhile the console writes and measures the time.',
      watch: 'The first lines of the overview. After about 10 seconds they name the slow disk.',
      act: 'Slow a disk',
      moments: {
        before: { waits: 'The console measures writes', done: 'A write takes {ms}.' },
        one: {
          waits: 'The disk of one follower is slow',
          done: 'With a slow disk in {member}, a write takes {ms}.',
        },
        two: {
          waits: 'A second disk is slow',
          done: 'With a slow disk in {member}, too, a write takes {ms}.',
        },
        after: { waits: 'Both disks are as before', done: 'Both disks are as before. A write takes {ms}.' },
      },
      why: 'The leader waits for the fastest majority. Two of three disks are enough, so one slow disk does not matter. With two slow ones, each write waits for one of them.',
      use: 'If all writes become slow, look at the disks first. Give ZooKeeper a dedicated disk, because other programs on the same disk slow every client of the ensemble.',
    },
    versions: {
      title: 'Two people edit one znode',
      summary: 'Nobody overwrites the other by accident.',
      what: 'You and a colleague change the same value at the same time. Who wins? The button creates a znode with a price. You edit it on the real page.',
      watch: 'The value in the tree and its version.',
      act: 'Create the znode',
      moments: {
        made: { waits: 'The znode is created', done: '{path} exists, with version 0.' },
        saved: {
          waits:
            'Click into the value and change the price, but do not save yet. Then let your colleague save.',
          done: 'Your colleague saved “{text}”. That is version {version}.',
        },
        decided: {
          waits: 'Now save yours. The page shows both values, and you decide.',
          done: 'The value is now “{text}”, version {version}. You knew what you replaced.',
        },
        gone: { waits: 'The znode is deleted soon', done: 'The znode was deleted.' },
      },
      cue: 'Let the colleague save',
      why: 'Each save names the version that it replaces. Yours named version 0, but version 1 was there, so ZooKeeper refused it. Nothing is locked while people think. This is called optimistic locking.',
      use: 'Programs do the same: read a value with its version, change it, and write it with that version. If that fails, they read again. So counters and settings stay correct with many writers.',
    },
    acl: {
      title: 'Protect a znode',
      summary: 'Only Alice may read it. The console may not.',
      what: 'Everybody may read and change a new znode, unless it has a list of who may do what: its ACL. The button creates a znode, and 4 seconds later only Alice may use it.',
      watch: 'The value in the tree. The console will lose its permission to read it.',
      act: 'Create and protect a znode',
      moments: {
        made: { waits: 'The znode is created', done: '{path} exists, and everybody may read it.' },
        closed: {
          waits: 'Its ACL is restricted',
          done: 'Its ACL now has one entry: {user} may do everything.',
        },
        refused: {
          waits: 'The console tries to read it',
          done: 'The console tried to read it and was refused.',
        },
        allowed: {
          waits: 'Alice tries to read it',
          done: 'A client with the password of {user} read “{text}”',
        },
        gone: { waits: 'The znode is deleted soon', done: 'The znode was deleted.' },
      },
      why: 'ZooKeeper checks the ACL of the znode at each request. It does not inherit: children have ACLs of their own. Deleting needs a permission on the parent, so the console could still remove it.',
      use: 'Protect znodes that hold passwords or control production. Keep the password safe: without it, only a ZooKeeper superuser can change the ACL.',
    },
  },
} as const;
