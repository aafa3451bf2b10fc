/** The damage and the limits of an opened snapshot, for the terminal, the API and the pages. */
export const snapshot = {
  snapshotSkipped: '{file} is damaged ({detail}), so the tree was loaded from older files.',
  fileDamaged:
    '{file} is damaged: {detail}. It ends at {path}, after {count, plural, one {# znode} other {# znodes}}. Later znodes may be missing, and values may be wrong.',
  logCutOff: '{file} is cut off inside a transaction, at byte {offset, number}. It ends at zxid {zxid}.',
  logDamaged: '{file} is damaged at byte {offset, number}. It can be read up to zxid {zxid}.',
  gap: 'Transactions are missing after zxid {zxid}, so the tree ends there. {file} continues with {laterZxid}.',
  missingStart:
    'There is no snapshot, and the logs begin only at zxid {laterZxid}. Znodes from before that are missing, with all their descendants.',
  digestMismatch: 'The tree does not match the checksum in the last transaction. A log may be missing.',
  uncertain:
    "The tree is uncertain: the transactions from zxid {zxid} to {laterZxid} may never have been committed. A former leader's log can end with writes that no quorum got. Open the folder of another member, whose logs have no gap there.",
  leaderChange:
    'The tree is uncertain: the leader changed around the requested time, and the new one may already have had writes that these files lack. Open the folder of another member, whose logs have no gap there.',
  dropped:
    'The logged transactions from zxid {zxid} to {laterZxid} are left out, because {file} shows that the ensemble continued without them.',
  unconfirmed:
    'The logs end with the transactions from zxid {zxid} to {laterZxid}, and do not show whether those were committed. That is normal. But if other members continued without this one, open the folder of one of them.',
  fuzzy:
    'The snapshot is fuzzy: clients may have written while it was taken. It may have only parts of the changes around zxid {zxid} and after it.',
  noLogs:
    'No transaction logs were opened, so changes after the snapshot are missing. To include them, run zoodeck open on the data folder, with --log-dir if the logs are elsewhere.',
  endsEarlier: 'The files end before the requested time. This is their last state.',
  unknownAcls:
    'The ACL of {count, plural, one {# znode} other {# znodes}} is unknown, and is shown without any permission.',
  someStats:
    'A backup has version, cversion and mtime. The other fields of each Stat are unknown and show as 0. The owners of ephemerals are unknown; each shows a serial number as its session.',
  noStats:
    'This export has no Stats. Versions, times and zxids are unknown and show as 0. The owners of ephemerals are unknown; each shows a serial number as its session.',
  noKinds: 'The backup lacks TTLs and containers. Such znodes are persistent here.',
  noQuotas: 'The backup lacks quotas.',
  unread:
    'The backup lacks {count, plural, one {# subtree} other {# subtrees}} that the console could not read, such as {path}.',
} as const;
