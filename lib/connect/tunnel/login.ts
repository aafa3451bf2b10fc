import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { AnyAuthMethod, Client } from 'ssh2';
import { abortable } from './abortable';
import { algorithmsOf, hostKeyAlgorithms } from './algorithms';
import type { Hop } from './hop';
import { hopError, type HopError, toHopError } from './hop-error';
import { certifiedKey } from './host-certificate';
import { type Offers, offersOf } from './identities';
import { keyringOf, sendWholeSignatures } from './key-login';
import {
  hostKeyError,
  type HostTrust,
  keysListedAs,
  keysOfHost,
  type KnownKey,
  knownName,
  pastedKeys,
} from './known-hosts';

/** Logs in at one host. Keys and `known_hosts` are read each time, so a corrected file needs no restart. */

/** Keeps firewalls from dropping an idle connection, and ends one that hangs after 20 s. */
const keepAlive = { keepaliveInterval: 5_000, keepaliveCountMax: 3 };

async function methodsOf({ user: username, pasted }: Hop, { identities }: Offers): Promise<AnyAuthMethod[]> {
  const methods: AnyAuthMethod[] = [{ type: 'none', username }];
  const password = pasted?.password?.reveal();
  if (password !== undefined) {
    methods.push(
      { type: 'password', username, password },
      // With PAM, many hosts ask for the password in this way only.
      {
        type: 'keyboard-interactive',
        username,
        prompt: (_name, _text, _language, prompts, finish) => finish(prompts.map(() => password)),
      },
    );
  }
  return [...methods, { type: 'agent', username, agent: await keyringOf(identities) }];
}

function authError(hop: Hop, { names, faults }: Offers): HopError {
  if (hop.pasted !== undefined) return hopError(hop, 'loginRefused', { user: hop.user });
  const others = hop.otherLogins.length === 0 ? [] : [`not supported: ${hop.otherLogins.join(', ')}`];
  if (names.length > 0) {
    const offered = [names.join(', '), ...faults, ...others].join('; ');
    return hopError(hop, 'keyRefused', { user: hop.user, offered });
  }
  const reasons = faults.length > 0 ? faults : [`missing: ${hop.keyFiles.join(', ') || 'IdentityFile'}`];
  return hopError(hop, 'noKey', { why: [...reasons, ...others].join('; ') });
}

function readKeys(hop: Hop, read: () => KnownKey[]): KnownKey[] {
  try {
    return read();
  } catch (error) {
    throw hopError(hop, 'configuration', { why: (error as Error).message });
  }
}

async function trustOf(hop: Hop, open: () => Promise<Duplex>, signal: AbortSignal): Promise<HostTrust> {
  const known = readKeys(hop, () => (hop.pasted ? pastedKeys(hop.pasted.hostKey) : keysOfHost(hop)));
  const trust = { known, ofAddress: [], certificateFault: null };
  if (!known.some(({ kind }) => kind === 'authority')) return trust;
  const stream = await open();
  const found = await abortable(certifiedKey(hop, known, stream), signal).finally(() => stream.destroy());
  return typeof found === 'string'
    ? { ...trust, certificateFault: found }
    : { ...trust, known: [found, ...known] };
}

function keysOfAddress(hop: Hop, stream: Duplex): KnownKey[] {
  // Through a proxy or a jump host, the host's address is unknown.
  if (!hop.checksAddress || !(stream instanceof Socket) || stream.remotePort !== hop.port) return [];
  return readKeys(hop, () => keysListedAs(hop, knownName(stream.remoteAddress ?? '', hop.port)));
}

const withHint = (message: string): string =>
  message.includes('no matching key exchange')
    ? `${message}; the console does not support the post-quantum sntrup761`
    : message;

export interface SshLogin {
  readonly client: Client;
  /** Carries the connection. Destroying it ends the login at once. */
  readonly stream: Duplex;
}

/** `open` connects to the host. On failure, closes the connection and rejects with a `HopError`. */
export async function sshLogIn(
  hop: Hop,
  open: () => Promise<Duplex>,
  passphrase: string | undefined,
  signal: AbortSignal,
): Promise<SshLogin> {
  // Loaded lazily, because most consoles use no jump host.
  const { default: ssh2 } = await import('ssh2');
  const fail = (error: unknown) => Promise.reject(toHopError(hop, error));
  const trust = await trustOf(hop, open, signal).catch(fail);
  // ssh2 would replace an empty list with its defaults.
  if (hostKeyAlgorithms(hop, trust.known).length === 0) {
    const why = `no usable host key is allowed; see ${hop.algorithmDirectives.join(', ')}`;
    throw hopError(hop, 'configuration', { why: trust.certificateFault ?? why });
  }
  const offers = await offersOf(hop, passphrase, signal);
  const authHandler = await methodsOf(hop, offers);
  const stream = await open().catch(fail);
  const client = new ssh2.Client();
  const ready = new Promise<void>((resolve, reject) => {
    client.once('ready', resolve);
    client.once('close', () => reject(hopError(hop, 'closed', { why: 'before the login' })));
    client.on('error', ({ level, message }) => {
      if (level === 'agent') return void offers.faults.push(message);
      const isRefused = level === 'client-authentication' || /authentication failures/.test(message);
      // The message may quote the peer, and the form must not be a way to read other services.
      const why = hop.pasted === undefined ? withHint(message.slice(0, 200)) : 'the SSH handshake failed';
      if (/no matching/.test(message) && hop.algorithmDirectives.length > 0)
        reject(hopError(hop, 'configuration', { why: `${why}; see ${hop.algorithmDirectives.join(', ')}` }));
      else reject(isRefused ? authError(hop, offers) : hopError(hop, 'closed', { why }));
      stream.destroy();
    });
    const ofAddress = keysOfAddress(hop, stream);
    client.connect({
      ...keepAlive,
      sock: stream,
      username: hop.user,
      readyTimeout: 0,
      algorithms: algorithmsOf(hop, trust.known),
      authHandler,
      hostVerifier: (key: Buffer) => {
        const fault = hostKeyError(hop, { ...trust, ofAddress }, key);
        if (fault !== null) reject(fault);
        return fault === null;
      },
    });
    sendWholeSignatures(client);
  });
  try {
    await abortable(ready, signal);
    return { client, stream };
  } catch (error) {
    stream.destroy();
    throw toHopError(hop, error);
  }
}
