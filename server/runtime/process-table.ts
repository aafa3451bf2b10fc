/** What a system reveals about its processes. Anything that cannot be read is left out, or null. */

export interface ProcessEntry {
  readonly pid: number;
  /** Only the program's name if the arguments are hidden. */
  readonly words: readonly string[];
}

export interface Listener {
  readonly pid: number;
  readonly address: string;
}

export interface ProcessDetails {
  /** Null on Windows. */
  readonly uid: number | null;
  readonly startedMs: number | null;
  /** Whether this user may not see its open files. */
  readonly isPrivate: boolean;
}

export interface OpenLog {
  readonly pid: number;
  /** The path by which this process reaches the log's folder. */
  readonly folder: string;
}

export interface ProcessTable {
  /** Null if the processes cannot be listed. */
  list(): ProcessEntry[] | null;
  /** Returns the sockets of these processes that listen on the TCP port. */
  listeners(pids: readonly number[], port: number): Listener[];
  /** Returns the path by which this process reaches a file that `pid` named, which may be relative or in a container. */
  fileOf(pid: number, name: string): string | null;
  detailsOf(pid: number): ProcessDetails;
  /** Returns the transaction logs that are open for writing, including deleted ones. */
  openLogs(): OpenLog[];
}

/** Captures the folder of a transaction log. */
export const logPath = /^(.*)\/log\.[0-9a-f]+( \(deleted\))?$/;

export const isJava = ({ words: [program = ''] }: ProcessEntry): boolean =>
  /(^|[\\/])(javaw?(\.exe)?|jsvc(\.exec)?)$/i.test(program);
