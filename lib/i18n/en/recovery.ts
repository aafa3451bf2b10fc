/** The guided recovery. Only its page loads these texts. */
export const recovery = {
  note: 'You run the commands. The console only observes.',
  keeper: {
    title: 'This guide does not apply to ClickHouse Keeper',
    text: 'Keeper has its own data files, which zkData cannot read. Start the stopped members first, and delete nothing. If a majority is lost for good, follow “Recovering after losing quorum” in Keeper’s manual.',
  },
  snapshot: {
    title: 'An opened snapshot has no ensemble to recover',
    text: 'To start an ensemble with its data, open the guided recovery of that cluster, and choose the file as the source.',
  },
  verdicts: {
    reading: { title: 'Reading the members', text: 'The state of the cluster appears in a few seconds.' },
    healthy: {
      title: 'All members serve, and nothing needs recovery',
      text: 'To undo changes of some znodes, use the Changes page. For a damaged member or the whole ensemble, choose a plan below.',
    },
    memberFailing: {
      title: 'The ensemble serves, but not all members are working',
      text: 'First read the log of the failing member, and start it again. Replace its data only if that data is damaged.',
    },
    unseenMember: {
      title: 'The ensemble serves, but do not start {members} yet',
      text: 'The console cannot confirm that the serving members have all the data. A member that joins them loses every write that they lack. Copy and compare its folders first.',
    },
    noQuorum: {
      title: 'The ensemble has no quorum',
      text: 'Usually members are only stopped or cut off, and writes resume when a majority is back. Copy and inspect the folders before you start a member. Delete nothing.',
    },
    stopped: {
      title: 'All members refuse connections',
      text: 'They are probably stopped. Copy and inspect the folders before you start a member. Delete nothing.',
    },
    unreachable: {
      title: 'The console cannot determine whether the ensemble works',
      text: 'The members may be serving other clients. Check them from their own hosts before you stop or change anything.',
    },
    dataLost: {
      title: 'The ensemble has lost data',
      text: 'Stop the applications that write to it. Do not start a stopped member: it may have the only copy, and would sync from the new leader. Then rebuild from the newest source.',
    },
    strangers: {
      title: 'The members do not belong to one ensemble',
      text: 'Correct the connection string or the members’ configuration first. Until then, the zxids and commands below may mix different ensembles.',
    },
    afterLoss: {
      title: 'Not recovered: data was lost before this outage',
      text: 'Starting the members does not bring it back. Keep all of them stopped, and keep every old folder. Rebuild from the recorder’s data from before the loss, from a member that has not served since, or from a snapshot. Start them as they are only if you accept the loss.',
    },
    empty: {
      title: 'Not recovered: the ensemble came back empty',
      text: 'Stop all members now, and keep every old folder. Do not start a member that still has data, because it would sync from the empty leader. Then rebuild from the newest source.',
    },
    zxidBack: {
      title: 'Not recovered: the ensemble came back with a lower zxid',
      text: 'It has older data, and refuses clients that have seen the newer zxid. Stop all members, keep every old folder, and rebuild from the newest source.',
    },
    fewerZnodes: {
      title: 'The ensemble came back with fewer znodes',
      text: 'That is expected if you restored a point in time. Otherwise data was lost: keep every old folder, and look for a newer source.',
    },
    mayBeOlder: {
      title: 'The ensemble serves, but may have older data',
      text: 'Its leader was not known to have the newest writes. Keep every old folder, and do not start a stopped member before you have copied and compared its folders.',
    },
    olderSource: {
      title: 'The ensemble was rebuilt, but the chosen source had older data',
      text: 'The console saw newer writes than this source had. Keep every old folder: another member or the recorder may still have them.',
    },
    uncompared: {
      title: 'The members serve again',
      text: 'The console did not see this ensemble before the outage, so it cannot determine whether data was lost.',
    },
    resumed: {
      title: 'The members serve again, and the console sees no sign of lost data',
      text: 'The epoch did not jump as it does after a rebuild. If you only started the members, nothing else is needed.',
    },
    incomplete: {
      title: 'The ensemble was rebuilt, but not all members are working',
      text: 'Install the new folders on the remaining members, and start them.',
    },
    recovered: {
      title: 'Recovered: all members serve the rebuilt data',
      text: 'The zxid is above any that the console has seen, so clients reconnect and get new sessions. The output of the build says which writes were lost. Run the last step, and keep the old folders until your applications work.',
    },
  },
  outage: {
    since: 'The console noticed the outage at <time></time>.',
    end: 'Members have served since <time></time>, starting in epoch {epoch}.',
    znodes: 'Persistent znodes: {before, number} before, {after, number} after.',
  },
  empty: {
    title: 'Never start members with empty data folders together.',
    text: 'Two empty members can elect a leader without the data. A member that still has the data then syncs from that leader, and loses it too.',
  },
  known: {
    title: 'Last known state',
    member: 'Member',
    id: 'Server id',
    observer: 'server.{id} (observer)',
    state: 'State now',
    zxid: 'Last zxid',
    zxidBefore: 'Last zxid before the outage',
    seen: 'Seen at',
    folders: 'Data folders',
    newest: 'Newest',
    behind: 'Behind',
    lost: 'Data lost',
    lowerBound:
      'Each zxid is a lower bound: the member may have received more writes, or lost its disk, since then. Inspect the folders to be sure.',
    hidden: 'You need permission to read the whole tree to see zxids and the recorder’s data.',
    noSpan: 'The recorder has no data from which this ensemble can be rebuilt.',
    span: 'The recorder can restore any point in time from <from></from> to <to></to>, up to zxid <zxid></zxid>.{ending, select, replaced { The ensemble had other data afterwards, so this may be the only copy.} gap { It missed the writes after that.} other {}}',
    download: 'Download data folders on the Backups page',
    backups: 'Open backups',
  },
  memberStates: {
    serving: 'Serving',
    running: 'Running, not serving',
    stopped: 'Port closed',
    unknown: 'No answer',
    unlisted: 'Not monitored',
  },
  first: 'Try this first',
  plan: 'Type of recovery',
  plans: {
    quorum: {
      name: 'Lost quorum',
      title: 'Rebuild the ensemble',
      text: 'Use these steps if a majority of the voters has lost its data, or cannot load it. All sessions and ephemeral znodes end.',
    },
    standalone: {
      name: 'Damaged data',
      title: 'Rebuild the server',
      text: 'A standalone server has no other member to sync from. Use these steps if it has lost its data, or cannot load it. All sessions and ephemeral znodes end.',
    },
    member: {
      name: 'One member',
      title: 'Start or repair one member',
      text: 'A member that joins takes the leader’s data. Repair one member at a time. Moving its data aside does not help with a full disk, or with an entry above jute.maxbuffer: free space or raise the limit instead.',
    },
    time: {
      name: 'Point in time',
      title: 'Restore the ensemble to a point in time',
      text: 'The whole tree goes back, and all later writes are lost. All sessions and ephemeral znodes end. The ensemble is down until you start it again.',
    },
  },
  howToRun:
    'Run the commands as the user of ZooKeeper. zkData is part of Zoodeck, and also reads the files of Apache ZooKeeper. No command deletes data.',
  chroot:
    'This cluster shows only {chroot}, but a recovery affects the whole ensemble, including the znodes of other applications.',
  bundled:
    'The console runs these members, and restarts any that stop. Copy the commands first. Then stop the console to stop the members, and start it to start them.',
  fields: {
    member: 'Failing member',
    at: 'Point in time',
    source: 'Source',
    recorder: 'Recorder, until {time}',
    file: 'Another folder or snapshot',
    download: 'Folders downloaded from Backups',
    undecided: 'Choose a source',
    newestUnknown:
      'The console cannot determine which member has the data to keep. Choose the source that inspect names, and the build commands appear.',
    out: 'Output folder',
    outInvalid:
      'Enter an absolute path with only letters, digits, dots, dashes and underscores. The commands that use it are hidden until then.',
    behind: 'The console saw newer writes than this source had. They are lost if you build from it.',
    outside: 'This recording does not cover the chosen point in time. Choose another time or source.',
  },
  stepStates: {
    done: 'Done',
    waiting: 'Not observed yet',
    unseen: 'The console cannot see this step',
    failed: 'Not recovered',
    blocked: 'Not safe now',
  },
  blocked:
    'The console does not see a quorum that has the data and can work without this member. This member may have the only copy, so leave its folders as they are. Follow the advice at the top of this page first, or choose “Lost quorum”.',
  steps: {
    backup: {
      title: 'Copy the data folders',
      text: 'The copy stays beside the original, and keeps any writes that a later step would discard. If the disk has no room for it, copy version-2 to another disk. One copy is enough.',
    },
    check: {
      title: 'Check that the data loads',
      text: 'This only reads. If the folder is empty or damaged, leave the server stopped.',
    },
    restart: {
      title: 'Start the server if its data loads',
      text: 'If it serves again, you do not need to rebuild.',
    },
    order: {
      title: 'Inspect the folders of all members together',
      text: 'This only reads. Include the running members, and any server in zoo.cfg that is not listed here. Copy the reports into one folder. The last command prints which members may start, and in which order.',
    },
    startInOrder: {
      title: 'Start the members in the order that inspect prints',
      text: 'Follow its steps, and start no other member before they allow it. If it says to build new folders instead, start none, and rebuild the ensemble as described below. If the members already run, check the network between them.',
    },
    compare: {
      title: 'Compare its data with the serving members',
      text: 'Continue only if this command succeeds. Otherwise keep this member stopped and its folders in place, and follow the command’s advice. If the serving members lack data, choose “Lost quorum”.',
    },
    stopAll: {
      title: 'Stop all members',
      text: 'Include the observers, and keep all of them stopped. If systemd or Kubernetes runs ZooKeeper, stop it there instead, or it will be restarted. The console sees a stop only as a closed port.',
    },
    inspect: {
      title: 'Find the newest data',
      text: 'Inspect the folders of each member that you can still reach. With several members, copy the reports into one folder, and compare them there.',
    },
    build: {
      title: 'Build new data folders',
      text: 'Choose the source that the previous step names, or the recorder if it has more. The dry run shows what would be lost. The console can confirm the build only later, when the members serve in the new epoch.',
    },
    unpack: {
      title: 'Unpack the downloaded folders',
      text: 'They are already built, one for each server id. If you have unpacked them, enter that folder, and skip the command.',
    },
    copy: {
      title: 'Copy the folders to the members',
      text: 'Skip a host that already has the folder. Any other method works too. The user of ZooKeeper must be able to read the copies.',
    },
    install: {
      title: 'Install the new folder on every member',
      text: 'The command moves nothing until the new folder is complete and myid is right. The old data stays beside it, in a folder version-2 with the time in its name.',
    },
    startAll: {
      title: 'Start all members',
      text: 'Start them only after every member has its new folder.',
    },
    others: {
      title: 'Check that the other members serve',
      text: 'The console sees a quorum without this member. Confirm that the others have the same data, and find out what is damaged.',
    },
    stop: {
      title: 'Stop the member',
      text: 'If systemd or Kubernetes runs ZooKeeper, stop it there instead, or it will be restarted.',
    },
    setAside: {
      title: 'Move its data aside, if it is damaged',
      text: 'Skip this step if the member was only stopped. The file myid stays, and the old data is kept in a folder version-2 with the time in its name.',
    },
    start: {
      title: 'Start the member',
      text: 'It syncs with the leader, and then serves.',
    },
    verify: {
      title: 'Verify that all members have the same data',
      text: 'If ACLs protect znodes, add --auth with a user who can read them.',
    },
  },
  hosts: {
    member: 'On {host} ({member})',
    console: 'On the console’s host',
    any: 'On a host of your choice',
    ordered: 'On each member’s host, in that order',
  },
  command: 'command',
  setVariable: 'First set the shell variable <name></name> to {meaning}.',
  variables: {
    ZOO_CFG: 'the path of the member’s zoo.cfg',
    DATA: 'dataDir from the member’s zoo.cfg',
    LOGS: 'dataLogDir from the member’s zoo.cfg, or to dataDir if it has none',
    ID: 'the member’s server id',
    IDS: 'the ids of all servers in zoo.cfg, such as 1,2,3',
    MEMBERS: 'the members’ addresses, such as zk1:2181,zk2:2181',
    SOURCE: 'the data folder, snapshot or recorder folder to build from',
    ZIP: 'the path of the downloaded file',
    AT: 'a zxid or a time with its zone, or choose a point in time above',
  },
} as const;
