/** ZooKeeper's error codes (KeeperException.Code), shared by the client and the server. */
export const errorCodes = {
  OK: 0,
  SYSTEMERROR: -1,
  RUNTIMEINCONSISTENCY: -2,
  DATAINCONSISTENCY: -3,
  CONNECTIONLOSS: -4,
  MARSHALLINGERROR: -5,
  UNIMPLEMENTED: -6,
  OPERATIONTIMEOUT: -7,
  BADARGUMENTS: -8,
  UNKNOWNSESSION: -12,
  NEWCONFIGNOQUORUM: -13,
  RECONFIGINPROGRESS: -14,
  APIERROR: -100,
  NONODE: -101,
  NOAUTH: -102,
  BADVERSION: -103,
  NOCHILDRENFOREPHEMERALS: -108,
  NODEEXISTS: -110,
  NOTEMPTY: -111,
  SESSIONEXPIRED: -112,
  INVALIDCALLBACK: -113,
  INVALIDACL: -114,
  AUTHFAILED: -115,
  SESSIONMOVED: -118,
  NOTREADONLY: -119,
  EPHEMERALONLOCALSESSION: -120,
  NOWATCHER: -121,
  REQUESTTIMEOUT: -122,
  RECONFIGDISABLED: -123,
  SESSIONCLOSEDREQUIRESASLAUTH: -124,
  QUOTAEXCEEDED: -125,
  THROTTLEDOP: -127,
} as const;

export type ErrorName = keyof typeof errorCodes;
export type ErrorCode = (typeof errorCodes)[ErrorName];

const names = new Map<number, ErrorName>(
  Object.entries(errorCodes).map(([name, code]) => [code, name as ErrorName]),
);

/** Returns null for an unknown code, such as one from a newer server. */
export function errorName(code: number): ErrorName | null {
  return names.get(code) ?? null;
}

export interface KeeperErrorContext {
  readonly path?: string;
  readonly reason?: string;
  readonly expectedVersion?: number;
  readonly actualVersion?: number;
}

/** An error that the server sends, or the client receives, as the `err` of a reply header. */
export class KeeperError extends Error {
  override readonly name = 'KeeperError';

  constructor(
    readonly code: ErrorName,
    readonly context: KeeperErrorContext = {},
  ) {
    super(
      `${code}${context.path === undefined ? '' : ` for ${context.path}`}${context.reason === undefined ? '' : `: ${context.reason}`}`,
    );
  }

  get number(): number {
    return errorCodes[this.code];
  }
}

/** Checks by name, not by class: a process may load this module twice, and errors pass between the copies. */
export function isKeeperError(error: unknown, code?: ErrorName): error is KeeperError {
  if (!(error instanceof Error) || error.name !== 'KeeperError') return false;
  return code === undefined || (error as KeeperError).code === code;
}
