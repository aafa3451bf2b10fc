import type { ErrorName } from '@/lib/protocol/errors';
import { addressConflicts } from './addresses';
import type { QuorumConfig, QuorumServer, ServerId } from './contract';
import { isHierarchical, makeQuorumConfig, parseQuorumText, QuorumConfigError } from './quorum-config';
import { parseServer } from './server-line';

/**
 * Computes the config that a reconfig request asks for (the reconfig case of Apache's PrepRequestProcessor). The checks
 * run in Apache's order, so a request with several errors gets the same code from both servers. The request processor
 * checks that reconfig is enabled and that the client may write `/zookeeper/config`. Unlike Apache, this rejects two
 * servers with the same address also on loopback, and in `newMembers` as well as in `joiningServers`.
 */

export interface ReconfigRequest {
  /** Comma-separated `server.N=spec` entries. Null and '' change nothing. */
  readonly joiningServers: string | null;
  /** Comma-separated ids. */
  readonly leavingServers: string | null;
  /** All lines of the new config, separated by commas or line feeds. Null means an incremental change. */
  readonly newMembers: string | null;
  /** The version the client expects, −1 for any. */
  readonly curConfigId: bigint;
}

export interface ReconfigContext {
  readonly current: QuorumConfig;
  /** Its version differs from that of `current` while a reconfig is in progress. */
  readonly lastSeen: QuorumConfig;
  /** The zxid of the transaction that will carry the new config. */
  readonly version: bigint;
  readonly standaloneEnabled: boolean;
  readonly multiAddressEnabled: boolean;
  /** Whether the leader's synced followers form a quorum of `config`. */
  isQuorumSynced(config: QuorumConfig): boolean;
}

export type ReconfigResult =
  | { readonly config: QuorumConfig }
  | {
      readonly error: ErrorName;
      readonly reason: string;
      /** Apache would accept the request. A client without permission gets NOAUTH instead of this error. */
      readonly isOwnRule: boolean;
    };

class Refusal extends Error {
  constructor(
    readonly error: ErrorName,
    readonly reason: string,
    readonly isOwnRule = false,
  ) {
    super(reason);
  }
}

const hex = (version: bigint): string => `0x${BigInt.asUintN(64, version).toString(16)}`;

/** Returns the config to propose, or an error code for the client and a reason for the log. */
export function evaluateReconfig(request: ReconfigRequest, context: ReconfigContext): ReconfigResult {
  try {
    checkVersion(request, context);
    const config =
      request.newMembers === null
        ? incremental(request, context)
        : replaced(request.newMembers, context).withVersion(context.version);
    checkResult(config, context);
    return { config };
  } catch (error) {
    if (error instanceof Refusal) {
      const { error: code, reason, isOwnRule } = error;
      return { error: code, reason, isOwnRule };
    }
    throw error;
  }
}

function checkVersion({ curConfigId }: ReconfigRequest, { current, lastSeen }: ReconfigContext): void {
  if (lastSeen.version !== current.version)
    throw new Refusal(
      'RECONFIGINPROGRESS',
      `The reconfig to version ${hex(lastSeen.version)} is not done yet.`,
    );
  if (curConfigId !== -1n && curConfigId !== lastSeen.version)
    throw new Refusal(
      'BADVERSION',
      `The request expects version ${hex(curConfigId)}, the version is ${hex(lastSeen.version)}.`,
    );
}

/** Parses a complete member list, in the format of a dynamic configuration file. */
function replaced(newMembers: string, { standaloneEnabled }: ReconfigContext): QuorumConfig {
  let config: QuorumConfig;
  try {
    config = parseQuorumText(newMembers.replaceAll(',', '\n'));
  } catch (error) {
    if (error instanceof QuorumConfigError) throw new Refusal('BADARGUMENTS', error.message);
    throw error;
  }
  const { voters, observers } = config;
  const lacksVoters =
    voters.size === 0
      ? !standaloneEnabled || observers.size > 0
      : voters.size === 1 && standaloneEnabled && observers.size > 0;
  // In Apache, an IllegalArgumentException from parseDynamicConfig reaches the client as this code.
  if (lacksVoters)
    throw new Refusal(
      'MARSHALLINGERROR',
      `${voters.size} voters and ${observers.size} observers are not a valid ensemble.`,
    );
  return config;
}

function words(list: string | null): string[] {
  return (list ?? '')
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');
}

/** Returns the last seen config minus the leaving servers, plus the joining ones, which may already be members. */
function incremental(request: ReconfigRequest, { lastSeen, version }: ReconfigContext): QuorumConfig {
  if (isHierarchical(lastSeen))
    throw new Refusal(
      'BADARGUMENTS',
      'Servers cannot join or leave one by one while there are groups; send the whole list as new members.',
    );
  const servers = new Map(lastSeen.servers);
  for (const word of words(request.leavingServers)) servers.delete(serverIdOf(word));
  for (const word of words(request.joiningServers)) {
    const joiner = parseJoiner(word);
    servers.set(joiner.serverId, joiner);
  }
  return makeQuorumConfig(servers, version, null);
}

/** In Apache, an invalid number reaches the outermost exception handler, which replies with this code. */
function serverIdOf(text: string): ServerId {
  if (!/^[+-]?\d{1,15}$/.test(text))
    throw new Refusal('MARSHALLINGERROR', `"${text}" is not a valid server id.`);
  return Number(text);
}

/**
 * Parses `server.N=host:quorumPort:electionPort[:role];[host:]clientPort[;[host:]secureClientPort]`. The id is the part
 * of the key after the last dot.
 */
function parseJoiner(word: string): QuorumServer {
  const [key, spec, ...more] = word.split('=').map((part) => part.trim());
  if (spec === undefined || spec === '' || more.length > 0)
    throw new Refusal('BADARGUMENTS', `${word}: a joining server has the form server.N=spec.`);
  const serverId = serverIdOf(key!.slice(key!.lastIndexOf('.') + 1));
  if (serverId < 0 || serverId > 255)
    throw new Refusal('BADARGUMENTS', `${word}: server ids are 0 to 255.`, true);
  const server = parseServer(serverId, spec);
  if (typeof server === 'string') throw new Refusal('BADARGUMENTS', server);
  if (server.clientAddress === null && server.secureClientAddress === null)
    throw new Refusal('BADARGUMENTS', `${word}: a joining server needs quorum, election and client port.`);
  return server;
}

function checkResult(config: QuorumConfig, context: ReconfigContext): void {
  const known = new Set(addressConflicts(context.lastSeen));
  const clash = addressConflicts(config).find((fault) => !known.has(fault));
  if (clash !== undefined) throw new Refusal('BADARGUMENTS', clash, true);
  if (!context.multiAddressEnabled) refuseSeveralAddresses(config);
  const votersMin = context.standaloneEnabled ? 2 : 1;
  if (config.voters.size < votersMin)
    throw new Refusal(
      'BADARGUMENTS',
      `The new config has ${config.voters.size} voters; with standaloneEnabled=${context.standaloneEnabled} it needs at least ${votersMin}.`,
    );
  if (!context.isQuorumSynced(config))
    throw new Refusal('NEWCONFIGNOQUORUM', 'No quorum of the new config follows this leader.');
}

function refuseSeveralAddresses(config: QuorumConfig): void {
  for (const { serverId, addresses } of config.servers.values()) {
    if (addresses.length > 1)
      throw new Refusal(
        'BADARGUMENTS',
        `server.${serverId} has ${addresses.length} addresses; more than one needs multiAddress.enabled=true.`,
      );
  }
}
