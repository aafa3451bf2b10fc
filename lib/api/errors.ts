/**
 * The error codes and the body of every failed request. The UI branches on `code`, and has its own text for each.
 * `message` is an English sentence that names the thing, the limit and the value; the UI shows it as a detail.
 * `details` has the data that the UI needs to offer the next step, and `details.faultCode` why a member failed.
 */
export const errorStatus = {
  BAD_REQUEST: 400,
  BAD_PATH: 400,
  /** The uploaded file is not a snapshot or a backup, or nothing of it can be read. */
  BAD_SNAPSHOT: 422,
  BAD_ORIGIN: 403,
  /** The caller is not logged in, or the token has expired. */
  LOGIN_REQUIRED: 401,
  LOGIN_REFUSED: 401,
  /** The server that checks passwords is unreachable. */
  LOGIN_UNAVAILABLE: 503,
  /** details.right names the missing permission. */
  FORBIDDEN: 403,
  /** `manage` does not allow changing clusters in the browser. */
  MANAGE_OFF: 403,
  /** `manage.hosts` does not cover details.host. */
  HOST_NOT_ALLOWED: 403,
  /** The cluster is defined by the file or the command line. */
  CLUSTER_NOT_EDITABLE: 409,
  /** The id is taken, or a configured cluster with access rules has the same members. */
  CLUSTER_EXISTS: 409,
  /** The question about a cluster's identity has been settled. */
  UNKNOWN_QUESTION: 404,
  /** A job or a rolling restart is running. */
  CLUSTER_BUSY: 409,
  /** details.reason is `portTaken`, `folderInUse` or `failed`. */
  BUNDLED_NOT_STARTED: 409,
  /** details.fields lists the secrets that must be entered, as in `storedSecrets`. */
  SECRET_REQUIRED: 400,
  READ_ONLY_CLUSTER: 403,
  READ_ONLY_CONSOLE: 403,
  /** The console that replaced this one does not accept the caller as an administrator. */
  TAKEOVER_DENIED: 403,
  /** Its archive does not show whether it does. */
  TAKEOVER_UNVERIFIED: 403,
  REASON_REQUIRED: 422,
  /** The change needs a second person's approval. Submit it as a job to request that. */
  APPROVAL_REQUIRED: 409,
  NO_AUTH: 403,
  LOCKOUT: 409,
  /** The job puts details.count masked values where no mask covers them, and needs `allowUnmasking`. */
  LEAVES_MASK: 409,
  /** The plan cannot be approved, because its requester may no longer run it. */
  REQUESTER_FORBIDDEN: 403,
  UNKNOWN_CLUSTER: 404,
  UNKNOWN_MEMBER: 404,
  UNKNOWN_JOB: 404,
  UNKNOWN_CHANGE: 404,
  UNKNOWN_BACKUP: 404,
  UNKNOWN_UPLOAD: 404,
  UNKNOWN_NOTE: 404,
  UNKNOWN_CHECK: 404,
  UNKNOWN_TARGET: 404,
  UNKNOWN_USER: 404,
  UNKNOWN_TOKEN: 404,
  /** The feature is disabled in the configuration. */
  TURNED_OFF: 404,
  NO_NODE: 404,
  NODE_EXISTS: 409,
  USER_EXISTS: 409,
  /** The change could lock the caller out. */
  OWN_ACCOUNT: 409,
  TOKEN_EXISTS: 409,
  NOT_EMPTY: 409,
  NO_CHILDREN_FOR_EPHEMERALS: 409,
  VERSION_CONFLICT: 409,
  /** The znode was recreated between the check of its czxid and the write. The write was applied to the new znode. */
  RECREATED_DURING_WRITE: 409,
  CANNOT_UNDO: 409,
  /** The time is outside the recorded history. details.oldest is the oldest available time, or null. */
  MOMENT_UNKNOWN: 410,
  CLUSTER_REPLACED: 409,
  /** The cluster has no such loss of data, or a newer one. */
  UNKNOWN_LOSS: 409,
  INVALID_ACL: 422,
  /** No relative decides the ACL of a new znode, so the request must name one. */
  ACL_UNDECIDED: 422,
  QUOTA_EXCEEDED: 422,
  NESTED_QUOTA: 409,
  RECONFIG_REFUSED: 409,
  RESTART_REFUSED: 409,
  SLOW_PATTERN: 400,
  TOO_LARGE: 413,
  TOO_MANY: 429,
  UNSUPPORTED: 501,
  OUTSIDE_CHROOT: 501,
  /** The recorder's copy was lost while it was being read. */
  SCAN_INTERRUPTED: 503,
  /** Not connected: nothing was sent. */
  DISCONNECTED: 503,
  /** The request was sent, but no response arrived. The write may or may not have happened. */
  OUTCOME_UNKNOWN: 504,
  TIMEOUT: 504,
  /** The member rejected the four-letter word. details.enableWith is the configuration line that would allow it. */
  WORD_REFUSED: 502,
  MEMBER_UNREACHABLE: 502,
  /** A request to the bucket of details.destination failed. */
  STORAGE_FAILED: 502,
  /** The history cannot be written, so nothing was changed. */
  NOT_KEPT: 507,
  /** The console's data folder has no space for the file to import. */
  DISK_FULL: 507,
  /** The console is being built or started; nothing was done. */
  STARTING: 503,
  INTERNAL: 500,
} as const;

export type ApiErrorCode = keyof typeof errorStatus;

export interface ApiErrorBody {
  readonly error: {
    readonly code: ApiErrorCode;
    readonly message: string;
    readonly details?: Readonly<Record<string, unknown>>;
  };
}

const messageCharsMax = 2_000;
const faultsMax = 20;

/** Truncates in the middle, because a message starts with its subject and ends with its advice. */
export function shortened(text: string, charsMax: number): string {
  return text.length <= charsMax ? text : `${text.slice(0, charsMax / 2)}…${text.slice(-charsMax / 2)}`;
}

/** Errors quote their input, which can have any size. `data` is the stored value in a conflict, and pages need all of it. */
function shortDetail([name, value]: [string, unknown]): [string, unknown] {
  if (typeof value === 'string' && name !== 'data') return [name, shortened(value, messageCharsMax)];
  if (!Array.isArray(value) || name !== 'faults') return [name, value];
  return [name, value.slice(0, faultsMax).map((fault) => shortened(String(fault), 500))];
}

/** Services throw this, and one place converts it to `ApiErrorBody`. The browser's fetcher throws it again. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly details: Readonly<Record<string, unknown>>;

  constructor(
    readonly code: ApiErrorCode,
    message: string,
    details: Readonly<Record<string, unknown>> = {},
    options?: ErrorOptions,
  ) {
    super(shortened(message, messageCharsMax), options);
    this.details = Object.fromEntries(Object.entries(details).map(shortDetail));
  }
}

/** Checks the name, not the class: a process may load this module twice, and errors pass between the copies. */
export function isApiError(error: unknown, code?: ApiErrorCode): error is ApiError {
  if (!(error instanceof Error) || error.name !== 'ApiError') return false;
  return code === undefined || (error as ApiError).code === code;
}
