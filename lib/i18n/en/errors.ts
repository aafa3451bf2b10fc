/** Per ApiErrorCode: what happened, and what to do next. The server's own sentence is shown beside these. */
export const errors = {
  BAD_REQUEST: {
    title: 'The request is not valid',
    next: 'Check your input. If it is correct, reload the page, because the console may have been updated.',
  },
  BAD_PATH: {
    title: 'This is not a valid znode path',
    next: 'A path starts with “/”, has no empty, “.” or “..” part, and does not end with “/”.',
  },
  BAD_ORIGIN: {
    title: 'The change was refused because it came from another origin',
    next: 'Open the console at the address it listens on and try again there.',
  },
  LOGIN_REQUIRED: {
    title: 'You are not logged in',
    next: 'Log in and try again.',
  },
  LOGIN_REFUSED: {
    title: 'The name or the password is wrong',
    next: 'Check both and try again. Is Caps Lock on?',
  },
  LOGIN_UNAVAILABLE: {
    title: 'Passwords cannot be checked at the moment',
    next: 'The directory server does not respond. Try again later, or use another login method.',
  },
  FORBIDDEN: {
    title: 'You don’t have permission to do this',
    next: 'Ask an operator for a role with this permission. Your account menu links to a list of your permissions.',
  },
  BAD_SNAPSHOT: {
    title: 'This file cannot be opened',
    next: 'Choose a snapshot from the version-2 folder of a member, or a backup from this console.',
  },
  READ_ONLY_CLUSTER: {
    title: 'This cluster is read-only in the console',
    next: 'Nothing was changed. To allow changes, remove readOnly from this cluster in the console’s configuration.',
  },
  READ_ONLY_CONSOLE: {
    title: 'This console is read-only',
    next: 'It was replaced, or runs as a rehearsal. Make the change in the current console.',
  },
  TAKEOVER_DENIED: {
    title: 'Your account cannot take over',
    next: 'On the other console it is missing, has another password or other groups, or lacks the permission settings. The operator of this machine can run “zoodeck takeover”.',
  },
  TAKEOVER_UNVERIFIED: {
    title: 'Your account cannot be verified',
    next: 'This console cannot determine whether the other one has removed it. If that one runs, choose Save archive there, and try again. Otherwise the operator of this machine can run “zoodeck takeover”.',
  },
  REASON_REQUIRED: {
    title: 'This cluster requires a reason',
    next: 'Nothing was changed. Enter a reason above the button and try again.',
  },
  APPROVAL_REQUIRED: {
    title: 'This change needs approval',
    next: 'Nothing was changed. Request approval from a second person.',
  },
  NO_AUTH: {
    title: 'The ACL does not allow this',
    next: 'Add credentials with this permission to the cluster in the console’s configuration, or ask the owner to change the ACL.',
  },
  LOCKOUT: {
    title: 'This ACL would lock the console out',
    next: 'Keep READ and ADMIN for one of the console’s identities, or confirm the change.',
  },
  LEAVES_MASK: {
    title: 'Masked values would become readable',
    next: 'No mask covers their new path. Mask that path too, or confirm that they may leave their mask.',
  },
  REQUESTER_FORBIDDEN: {
    title: 'The requester may no longer make this change',
    next: 'Their account was removed or disabled, or lacks a permission. Nothing was changed. Reject the request.',
  },
  UNKNOWN_CLUSTER: {
    title: 'No such cluster is configured',
    next: 'Choose one of the configured clusters.',
  },
  UNKNOWN_MEMBER: {
    title: 'This member is not in the cluster’s connection string',
    next: 'Choose one of the configured members.',
  },
  UNKNOWN_JOB: {
    title: 'This job no longer exists',
    next: 'The console deletes old jobs. Plan it again.',
  },
  UNKNOWN_CHANGE: {
    title: 'This change is not in the history',
    next: 'The history has a size limit, and the console deletes the oldest changes first.',
  },
  UNKNOWN_BACKUP: {
    title: 'This backup no longer exists',
    next: 'The schedule or the file was removed. Reload the page to see what is there now.',
  },
  STORAGE_FAILED: { title: 'The backup storage failed', next: 'Fix the cause, then try again.' },
  UNKNOWN_TOKEN: {
    title: 'This token does not exist',
    next: 'Somebody may have removed it. Reload the page.',
  },
  MANAGE_OFF: {
    title: 'Clusters cannot be changed in the browser',
    next: 'Set manage: true in the configuration file.',
  },
  HOST_NOT_ALLOWED: {
    title: 'This host is not allowed',
    next: 'Use another host, or add it to manage.hosts in the configuration file.',
  },
  CLUSTER_NOT_EDITABLE: {
    title: 'This cluster cannot be changed here',
    next: 'Change it in the configuration file or on the command line.',
  },
  UNKNOWN_QUESTION: {
    title: 'This question is no longer open',
    next: 'Someone has answered it, or the console has recognized the ensemble.',
  },
  CLUSTER_EXISTS: {
    title: 'This cluster already exists',
    next: 'Use the existing cluster, or change the ID or the address.',
  },
  CLUSTER_BUSY: {
    title: 'The cluster is busy',
    next: 'Wait for its jobs and rolling restart to finish, or stop them.',
  },
  SECRET_REQUIRED: {
    title: 'A password or key is missing',
    next: 'Enter it. Stored secrets are never sent to a new address.',
  },
  UNKNOWN_USER: {
    title: 'This user does not exist',
    next: 'Somebody may have removed the user. Reload the page.',
  },
  USER_EXISTS: {
    title: 'A user with this name already exists',
    next: 'Choose another name.',
  },
  OWN_ACCOUNT: {
    title: 'You cannot do this to your own account',
    next: 'It could lock you out. Ask another administrator.',
  },
  TOKEN_EXISTS: {
    title: 'You already have a token with this name',
    next: 'Choose another name.',
  },
  UNKNOWN_UPLOAD: {
    title: 'The uploaded file no longer exists',
    next: 'The console deletes uploaded files after an hour and when it restarts. Choose the file again.',
  },
  UNKNOWN_CHECK: { title: 'The check no longer exists', next: 'Someone removed it. Reload the page.' },
  UNKNOWN_TARGET: {
    title: 'The alert target no longer exists',
    next: 'The configuration has changed. Reload the page.',
  },
  UNKNOWN_NOTE: {
    title: 'The note no longer exists',
    next: 'Someone removed it. Reload the page.',
  },
  TURNED_OFF: { title: 'This feature is off', next: 'Turn it on in the configuration of the console.' },
  NO_NODE: {
    title: 'The znode does not exist',
    next: 'It may have been deleted a moment ago. Go to its parent, or reload.',
  },
  NODE_EXISTS: {
    title: 'A znode with this path already exists',
    next: 'Choose another name, or open the existing znode.',
  },
  NOT_EMPTY: {
    title: 'The znode has children',
    next: 'Delete its children first, or delete the whole subtree.',
  },
  NO_CHILDREN_FOR_EPHEMERALS: {
    title: 'Ephemeral znodes cannot have children',
    next: 'Create it under a persistent znode.',
  },
  VERSION_CONFLICT: {
    title: 'Someone changed the znode in the meantime',
    next: 'Nothing was saved. Compare their change with yours, then save again.',
  },
  RECREATED_DURING_WRITE: {
    title: 'Your change was applied to a new znode',
    next: 'Another client deleted the znode and created it again while you saved. Your change overwrote theirs, and cannot be undone. Check the znode.',
  },
  CANNOT_UNDO: {
    title: 'This change cannot be undone',
    next: 'Nothing was changed. The znode was changed since, or the history does not have its old state.',
  },
  MOMENT_UNKNOWN: {
    title: 'The recorded history does not include this point in time',
    next: 'Choose a later time. The recorder knows the tree only from when it started, and not during gaps.',
  },
  UNKNOWN_LOSS: {
    title: 'This is not the cluster’s current loss of data',
    next: 'Nothing was changed. Review the problem on the Overview again.',
  },
  CLUSTER_REPLACED: {
    title: 'This belongs to an earlier cluster at this address',
    next: 'Nothing was changed. Check the current data and plan the change again.',
  },
  ACL_UNDECIDED: {
    title: 'The ACL of a new znode must be chosen',
    next: 'Nothing was changed. Try again, and choose an ACL.',
  },
  INVALID_ACL: {
    title: 'ZooKeeper does not accept this ACL',
    next: 'Check the scheme and id of each entry. “auth” needs an authenticated session, and an “ip” range needs ZooKeeper 3.5.',
  },
  QUOTA_EXCEEDED: {
    title: 'A quota on this subtree would be exceeded',
    next: 'Nothing was changed. Delete znodes or data, or raise the quota.',
  },
  NESTED_QUOTA: {
    title: 'Another quota exists above or below this path',
    next: 'Nothing was changed. ZooKeeper allows one quota per branch. Delete or change the other quota.',
  },
  RESTART_REFUSED: { title: 'This is not possible now', next: 'No member was restarted.' },
  RECONFIG_REFUSED: {
    title: 'The ensemble rejected this change of members',
    next: 'Nothing was changed.',
  },
  SLOW_PATTERN: {
    title: 'The pattern is too slow',
    next: 'Make it more specific, and avoid nested repetitions such as (a+)+.',
  },
  TOO_LARGE: {
    title: 'Too large for one request',
    next: 'Members limit the size of requests and answers by jute.maxbuffer. If a list of children is too long, start the recorder on the Changes page.',
  },
  TOO_MANY: {
    title: 'Too many requests',
    next: 'Wait a few seconds. If you chose a subtree, choose a smaller one.',
  },
  UNSUPPORTED: {
    title: 'This member does not support it',
    next: 'It needs a newer release, a setting that is turned off, or ZooKeeper instead of ClickHouse Keeper.',
  },
  NOT_KEPT: {
    title: 'The console cannot write to its disk',
    next: 'Free some space where the console keeps its data, then try again.',
  },
  BUNDLED_NOT_STARTED: {
    title: 'The bundled ensemble did not start',
    next: 'Fix the cause, and try again. Each server’s log is in its folder below the data folder.',
  },
  DISK_FULL: {
    title: 'The console’s disk is full',
    next: 'Nothing was changed. Free some space where the console keeps its data, then try again.',
  },
  OUTSIDE_CHROOT: {
    title: 'This path is outside the cluster’s chroot',
    next: 'Nothing was read or changed. To reach it, configure the same cluster again without the chroot.',
  },
  SCAN_INTERRUPTED: {
    title: 'The recorder’s copy could not be read to the end',
    next: 'Start again. If the recorder is not up to date, the console reads from the members.',
  },
  DISCONNECTED: {
    title: 'The console has no session with the cluster',
    next: 'Nothing was sent. The console keeps reconnecting; the top bar shows its state.',
  },
  OUTCOME_UNKNOWN: {
    title: 'The outcome is unknown',
    next: 'The request was sent, but no answer arrived. Check whether it took effect before you try again.',
  },
  TIMEOUT: {
    title: 'The request timed out',
    next: 'The member is slow or unresponsive. Try again, or check it on the overview.',
  },
  WORD_REFUSED: {
    title: 'The member does not allow this command',
    next: 'To allow it, add this line to its configuration and restart it:',
  },
  MEMBER_UNREACHABLE: {
    title: 'The member cannot be reached',
    next: 'Check that it runs and that the console can reach its client port.',
  },
  STARTING: { title: 'The console is starting', next: 'Nothing was changed. Try again in a minute.' },
  INTERNAL: {
    title: 'The console had an internal error',
    next: 'Try again. If it fails again, see the console’s log.',
  },
  lostAnswer: {
    applied: 'The change was made',
    notApplied: 'The change was not made',
    unclear: 'The outcome is unknown',
    unreachable: 'The outcome is unknown',
  },
  /** The state that the console found after the reply to a change was lost. */
  lost: {
    created: 'The answer was lost, but the console found {path}.',
    saved: 'The answer was lost, but the console checked that the change was saved.',
    deleted: 'The answer was lost, but the console checked that the znode no longer exists.',
    notCreated: 'The request was lost and nothing was created. You can try again.',
    existed: 'Nothing was created, because {path} already exists.',
    notSaved: 'The request was lost and nothing was changed. You can try again.',
    overtaken: 'Someone else changed it first. Look at the current state before you try again.',
    notDeleted: 'The request was lost and the znode still exists. You can try again.',
    absent: 'Nothing new is at {path}, but it may have been created and deleted. Check before you try again.',
    alike: 'Several new znodes may be yours, such as {path}. Compare them before you try again.',
    changed: '{path} was changed more than once. Look at the current state before you try again.',
    gone: '{path} no longer exists. Someone deleted it before or after your change.',
    hidden:
      'The console may not read {path} and cannot check. Check it with another identity before you try again.',
    replaced: '{path} was deleted and created again. Look at it before you try again.',
    unreachable:
      'The answer was lost and the console could not check. See the history and the znode before you try again.',
  },
  consoleUnreachable: {
    title: 'The console does not answer',
    next: 'Check that it runs and that this computer can reach it.',
  },
  notResumed: 'The job was not resumed. Its earlier changes stay.',
  unexpected: {
    title: 'Something unexpected happened',
    next: 'Try again, or reload the page.',
  },
} as const;
