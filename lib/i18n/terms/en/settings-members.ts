import type { SettingTexts } from '../text';

export const members: SettingTexts['members'] = {
  title: 'Members of the ensemble',
  about: [
    'All members must have the same server lines, limits and tick. Otherwise they may not find or accept each other.',
  ],
  entries: {
    'server.N': [
      'Names one member of the ensemble: its address, its two ports for other members, and its role.',
      'N is the server id, which the member also has in its file `myid`. Followers connect to the first port of the leader. Votes use the second.',
      'Example: `server.1=zoo1:2888:3888:participant;2181`. The part after the semicolon is the port for clients.',
    ],
    'group.N': [
      'Puts members into a group, so that a quorum needs a majority of the groups.',
      'In each of these groups, members with more than half of the weight must agree. Every voter must be in exactly one group.',
      'Example: `group.1=1:2:3` and one such line for each of three data centres. The ensemble then survives the loss of a whole data centre.',
    ],
    'weight.N': [
      'Says how much the vote of a member counts in its group.',
      'A member with the weight 0 does not count for a quorum and never becomes the leader.',
    ],
    version: [
      'The version of the member list; it changes with each reconfiguration.',
      'All members should show the same version. One with an older version has missed a change.',
    ],
    initLimit: [
      'The time, in ticks, that a member has to connect to the leader and to load its data.',
      'Raise it if members with much data fail to join. Example: with `tickTime=2000` and `initLimit=10` they have 20 seconds.',
    ],
    syncLimit: [
      'The time, in ticks, after which a follower and the leader give up on each other if no answer arrives.',
      'A higher value tolerates a slow network, but a dead leader is noticed later. Example: with `tickTime=2000` and `syncLimit=5` it takes up to 10 seconds.',
    ],
    connectToLearnerMasterLimit: [
      'The time, in ticks, that a member has to reach the leader after an election.',
      'The value 0 means the same time as `initLimit`. Set it lower if `initLimit` is high only because of much data.',
    ],
    peerType: [
      'Says whether this member votes (`participant`) or not (`observer`).',
      'The role in the server line wins if the two differ.',
    ],
    safeResizeEnabled: [
      'Prevents lost writes when the list of members in zoo.cfg changes.',
      'A new leader also needs the votes of enough members of the previous list. Only the bundled server has this setting.',
    ],
    standaloneEnabled: [
      'Says whether a server with only one server line may run as a standalone server.',
      'With `false` it runs as an ensemble of one, to which members can be added later without a restart.',
    ],
    reconfigEnabled: [
      'Allows changes of the members while the ensemble works.',
      'Set the same value on all members, because the value of the leader decides. Only a user who may write `/zookeeper/config` can make such changes.',
    ],
    dynamicConfigFile: [
      'The file that contains the server lines when `reconfigEnabled` is set.',
      'ZooKeeper writes this file itself after each reconfiguration. Do not edit it while the member runs.',
    ],
    leaderServes: [
      'Says whether the leader also serves clients.',
      'With `no` the leader only coordinates writes. This can help with many writes if the other members can carry all clients.',
    ],
    oraclePath: [
      'A file that decides which of two members may continue alone.',
      'It is meant for ensembles with exactly two voters. Three voters do not need it.',
    ],
    quorumListenOnAllIPs: [
      'Makes the member accept other members on all its addresses, not only on the one in its server line.',
      'It is useful in containers, where the address in the server line may not exist inside the container.',
    ],
    'multiAddress.enabled': [
      'Allows several addresses for one member, separated by `|`.',
      'If one network fails, the members use the other. Example: `server.1=zoo1-a:2888:3888|zoo1-b:2888:3888`.',
    ],
    'multiAddress.reachabilityCheckEnabled': [
      'Makes a member check which of the several addresses of another member it can reach.',
    ],
    'multiAddress.reachabilityCheckTimeoutMs': ['The time, in milliseconds, that this check may take.'],
  },
};

export const elections: SettingTexts['elections'] = {
  title: 'Elections',
  about: ['These settings matter while members look for a leader. The defaults suit almost every ensemble.'],
  entries: {
    electionAlg: [
      'Chooses the way in which members elect their leader; only 3 is left.',
      'Remove the line if an old `zoo.cfg` has another value.',
    ],
    electionPortBindRetry: [
      'Says how often a member tries to open its port for elections before it gives up.',
      'The value 0 means without end. It helps in Kubernetes, where the own host name may not be known yet when the member starts.',
    ],
    cnxTimeout: [
      'The time, in milliseconds, that a member waits for a connection to another one in an election.',
    ],
    tcpKeepAlive: [
      'Keeps the connections for elections alive while they are idle.',
      'Set it if a firewall between the members drops idle connections. Otherwise the members notice only in the next election.',
    ],
    'fastleader.minNotificationInterval': [
      'The time, in milliseconds, that a member first waits for votes before it asks again.',
    ],
    'fastleader.maxNotificationInterval': [
      'The longest time, in milliseconds, between two such questions in a long election.',
    ],
    leaderConnectDelayDuringRetryMs: [
      'The pause, in milliseconds, before a member tries again to connect to the new leader.',
    ],
    quorumCnxnTimeoutMs: [
      'The time, in milliseconds, after which a silent connection for elections is closed.',
      'The value −1 means `syncLimit` ticks.',
    ],
    'leader.maxTimeToWaitForEpoch': [
      'The time, in milliseconds, that a new leader waits for a majority before a new election begins.',
      'The value −1 means that only `initLimit` counts.',
    ],
  },
};

export const observers: SettingTexts['observers'] = {
  title: 'Observers',
  about: [
    'Observers copy the data and serve clients but have no vote. These settings reduce the load that many of them cause.',
  ],
  entries: {
    observerMasterPort: [
      'The port at which followers accept observers; 0 means none.',
      'Observers then get their data from a follower instead of the leader. Set the same port on all members, also on the observers.',
    ],
    'observerMaster.sizeLimit': [
      'The number of bytes of recent changes that a follower keeps in memory for its observers.',
    ],
    'observer.reconnectDelayMs': [
      'The longest time, in milliseconds, that an observer waits before it connects again after it has lost the leader.',
      'Each observer waits for a different time, so that they do not all come back at once.',
    ],
    'observer.election.DelayMs': [
      'The pause, in milliseconds, before an observer without a leader asks the voters for the new one.',
    ],
    syncEnabled: [
      'Says whether an observer writes its log and its snapshots to disk.',
      'With `false` it must load all data again after each restart.',
    ],
    'observer.syncEnabled': ['The same as `syncEnabled`, under its name as a Java property.'],
  },
};

export const catchingUp: SettingTexts['catchingUp'] = {
  title: 'Members that catch up',
  about: [
    'A member that was down gets from the leader what it missed: only the missing changes if possible, otherwise a snapshot of all data.',
  ],
  entries: {
    commitLogCount: [
      'The number of recent changes that a member keeps in memory for others that catch up.',
      'Raise it if members often need a whole snapshot after a short restart.',
    ],
    snapshotSizeFactor: [
      'Says how much of its log a leader may send, as a share of the size of a snapshot, before it sends a snapshot instead.',
      'A negative value means that the log on disk is never used for this.',
    ],
    forceSnapshotSync: ['Makes the leader always send a whole snapshot; it is meant for tests.'],
    'leader.maxConcurrentSnapSyncs': [
      'The number of members that may load a snapshot from the leader at the same time.',
    ],
    'leader.maxConcurrentDiffSyncs': [
      'The number of members that may load missing changes from the leader at the same time.',
    ],
    'leader.maxConcurrentSnapshots': [
      'The older name of `leader.maxConcurrentSnapSyncs`, from before ZooKeeper 3.6.',
    ],
    'leader.snapPingIntervalInSeconds': [
      'The interval, in seconds, at which the leader decides which member writes a snapshot next; −1 is off.',
    ],
    'learner.asyncSending': [
      'Lets a follower send to the leader in a thread of its own, so that a slow network does not block it.',
    ],
    'learner.closeSocketAsync': [
      'Lets a follower close its connection to the leader in the background, so that a new election can start sooner.',
    ],
    'leader.closeSocketAsync': [
      'Lets the leader close connections to followers in the background, so that it is not delayed by them.',
    ],
    'leader.nodelay': [
      'Makes the leader send small packets to followers at once instead of collecting them.',
    ],
    'follower.nodelay': [
      'Makes a follower send small packets to the leader at once instead of collecting them.',
    ],
    'follower.skipLearnerRequestToNextProcessor': [
      'Saves memory on a follower that forwards many writes of observers.',
    ],
    forward_learner_requests_to_commit_processor_disabled: [
      'Saves memory on the leader: writes of other members skip one of its queues.',
    ],
  },
};

export const memberLogin: SettingTexts['memberLogin'] = {
  title: 'Login between members',
  about: [
    'With SASL, members prove to each other that they belong to the ensemble. Without it or TLS, anyone who reaches the ports can join.',
    'To turn it on without downtime, set the three switches one after the other and restart all members each time: first enable, then learnerRequire, then serverRequire.',
  ],
  entries: {
    'quorum.auth.enableSasl': ['Turns on the login between members.'],
    'quorum.auth.learnerRequireSasl': ['Makes a member connect only to other members that accept its login.'],
    'quorum.auth.serverRequireSasl': ['Makes a member accept only other members that have logged in.'],
    'quorum.auth.learner.saslLoginContext': [
      'The section of the JAAS file with the name and password that a member uses to log in.',
    ],
    'quorum.auth.server.saslLoginContext': [
      'The section of the JAAS file with the users that a member accepts.',
    ],
    'quorum.auth.kerberos.servicePrincipal': [
      'The Kerberos name of the members; `_HOST` stands for the host of each.',
    ],
    'quorum.cnxn.threads.size': [
      'The number of threads that handle connections with a login between members.',
    ],
  },
};
