export const recorder = {
  badge: {
    off: 'Not recording',
    starting: 'Starting',
    waiting: 'Waiting for a leader',
    connecting: 'Connecting',
    receiving: 'Catching up',
    level: 'Recording',
    lagging: 'Recording with delay',
    behind: 'Catching up',
    paused: 'Recording paused',
    failed: 'Recording failed',
  },
  certainty: {
    approximate: 'Approximate.',
    unknown: 'Unknown.',
    later: 'The value shown was written later, at <time></time>.',
    unknownZnode: 'The history has no record of this znode at this point in time',
    inGap: 'Nothing was recorded from {from} to {to}. Choose a point in time before or after that.',
    reasons: {
      thinned:
        'Some writes are missing, because the history keeps only a few values of a znode that is written very often.',
      gap: 'The history has a gap. The clients and times of changes in the gap are unknown.',
      beforeHistory: 'Changes from before the start of the history are missing.',
      behind: 'The recorder does not have the latest changes.',
      notWatched: 'Only some subtrees are recorded. Nothing is known about the others.',
      watch: 'Watches recorded this. They can miss quick changes, and seldom report who made them.',
      acl: 'Watches do not report ACL changes, so an ACL may have been different.',
      unreadable:
        'The console has no permission to read some znodes here, so their changes are not recorded.',
      clocks:
        'The clocks of the console and the leader differed, so a change near this time may have happened before or after it.',
      damaged: 'Part of the history is damaged.',
      addresses: 'Very short sessions may be missing, because their address is not known.',
    },
  },
  states: {
    off: 'Changes by other clients are not recorded',
    starting: 'The recorder is starting',
    waiting: 'The recorder cannot find the leader',
    connecting: 'The recorder is connecting to the leader',
    receiving: 'The recorder is catching up',
    level: 'All changes are recorded',
    lagging: 'The recorder is behind the leader',
    behind: 'The recorder is catching up',
    paused: 'The recorder has paused to protect the leader',
    failed: 'The recorder failed',
  },
  next: {
    off: 'Only changes made in this console are kept.',
    starting: 'This takes a few seconds.',
    waiting:
      'No member reported where its leader accepts observers. The recorder connects as soon as one does, and then fetches the changes that it missed.',
    connecting: 'It will then fetch the changes that it missed.',
    receiving: 'The leader is sending the missed changes. The first time, it sends the whole tree.',
    level: 'Every change by any client appears within seconds.',
    lagging: 'The latest changes are not in the list yet. If the delay grows, the recorder disconnects.',
    paused: 'Changes are not recorded now. Afterwards, the history may have a gap for this time.',
    behind:
      'It disconnected from the leader to finish writing. It will then fetch the changes that it missed.',
    failed: 'The console restarts it within seconds. It will then fetch the changes that it missed.',
  },
  behindBy: 'It is {seconds} s behind.',
  pauses: {
    slowLink:
      'The link to the leader is too slow for the writes, so they would fill the leader’s memory. Run the console closer to the ensemble.',
    snapshots:
      'The leader had to send its whole tree several times. Check the free disk space of the console and its link to the leader.',
  },
  resumes: 'The next attempt is at',
  faults: {
    standalone: 'This is a single server, which has no leader to follow.',
    keeper: 'ClickHouse Keeper does not accept followers.',
    closed:
      'The console cannot reach the port at which the leader accepts followers. Open it for the console.',
    unnamed:
      'The console cannot find the port at which the leader accepts followers. Add the members’ quorum addresses in the configuration file (history.quorum).',
    tls: 'The members require TLS at this port. Set a certificate in the configuration file (history.tls).',
    refused:
      'The leader closed the connection. It may require authentication (history.sasl in the configuration file).',
    tooLarge: 'The tree is too large for one watch. Choose the subtrees to record.',
    denied: 'The console may not read the znode at which the watch starts. Choose subtrees that it may read.',
    noWatches:
      'Recording needs the recursive watches of ZooKeeper 3.6 or later. Those of ClickHouse Keeper do not name the znode that changed.',
    ended: 'The recorder exited unexpectedly.',
  },
  subtrees: 'Paths to record',
  subtreesHelp: 'Separate paths with spaces.',
  byWatch:
    'The recorder is in fallback mode, and does not follow the leader. It cannot see who changed a znode, and some changes may be missing.',
  reaches: 'The history goes back to',
  kept: '{count} changes in {bytes}. The oldest are deleted after {days} days or above {max}.',
  addresses: 'Reads from {addresses}.',
  configured: 'The recorder is controlled by the configuration file (history).',
  configuredOff: 'Turned off in the configuration file (history).',
  stop: 'Stop recording',
  offer: {
    title: 'Changes by other clients are recorded only for watches',
    what: 'Record them to see the time and the old and new value of each change, and to undo it. If the console can reach the leader, you also see who made it.',
    whatByWatch: 'Record them to see the time and the old and new value of each change, and to undo it.',
    start: 'Start recording',
    noPermission: 'Requires the “members” permission for the whole cluster.',
    close: 'Not now',
    closed: 'Changes by other clients are recorded only for watches.',
    reopen: 'Set up recording',
  },
  costs: {
    network: 'Network access',
    tree: 'The leader sends its whole tree once, and then every change.',
    treeOf: 'The leader sends its whole tree once ({znodes} znodes, {bytes}), and then every change.',
    address: 'The console must reach the port at which the leader accepts followers (2888 by default).',
    addresses: 'The console must reach {addresses}.',
    watch: 'It sets one watch on the whole tree and reads each znode that changed.',
    sees: 'It keeps all values on the console’s disk, regardless of their ACLs. Your roles decide who sees them here.',
  },
} as const;
