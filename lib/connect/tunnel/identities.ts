import { SshAgent } from './agent';
import { isCertificate, plainKeyOf } from './certificate';
import type { KeySources } from './hop';
import { readPrivateKey, readPublicKey } from './key-files';
import { sshSignature } from './signatures';
import { readIfExists } from './ssh-files';

/** Collects the keys and certificates to offer, from files and the agent. */

export interface SshIdentity {
  /** A public key or a certificate. */
  readonly key: Buffer;
  /** Resolves with the signature in SSH's encoding. */
  readonly sign: (algorithm: string, data: Buffer) => Promise<Buffer>;
}

export interface Offers {
  readonly identities: SshIdentity[];
  /** The files and the agent that they come from. */
  readonly names: string[];
  /** Why other keys cannot be used. */
  readonly faults: string[];
}

/** An identity with the public key that it stands for. */
type Signer = SshIdentity & { readonly plain: Buffer };

class Collector {
  readonly offers: Offers = { identities: [], names: [], faults: [] };
  private readonly inFiles: Signer[] = [];
  readonly inAgent: Signer[] = [];

  constructor(private readonly passphrase: string | undefined) {}

  async attempt(name: string, work: () => Promise<void> | void): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.offers.faults.push(`${name}: ${(error as Error).message}`);
    }
  }

  offer(identity: SshIdentity, name: string): void {
    const { identities, names } = this.offers;
    if (!identities.some(({ key }) => key.equals(identity.key))) identities.push(identity);
    if (!names.includes(name)) names.push(name);
  }

  async listAgent(agent: SshAgent): Promise<void> {
    for (const key of await agent.keys())
      this.inAgent.push({ key, plain: plainKeyOf(key), sign: (...what) => agent.sign(key, ...what) });
  }

  /** Returns the public key of a file. The agent signs for a file that is locked, or has no private key. */
  async load(text: string | null, publicText: string | null): Promise<Buffer | null> {
    const named = readPublicKey(text ?? '') ?? readPublicKey(publicText ?? '');
    if (text === null || (named !== null && isCertificate(named))) return named;
    try {
      const { publicKey: key, secret } = await readPrivateKey(text, this.passphrase);
      this.inFiles.push({ key, plain: key, sign: async (...what) => sshSignature(secret, ...what) });
      return key;
    } catch (error) {
      if (named !== null && this.signersOf(named).length > 0) return named;
      throw error;
    }
  }

  private signersOf(key: Buffer): Signer[] {
    const wanted = plainKeyOf(key);
    return [...this.inFiles, ...this.inAgent].filter(({ plain }) => plain.equals(wanted));
  }

  /** Offers a key or certificate, and the agent's certificates for the same key. */
  select(key: Buffer, name: string): void {
    const signers = this.signersOf(key);
    if (signers[0] === undefined) throw new Error('no file and no agent has its private key');
    this.offer({ key, sign: signers[0].sign }, name);
    for (const signer of signers) if (isCertificate(signer.key)) this.offer(signer, name);
  }
}

export async function offersOf(
  sources: KeySources,
  passphrase: string | undefined,
  signal: AbortSignal,
): Promise<Offers> {
  const { agent, pasted, keyFiles } = sources;
  const collector = new Collector(passphrase);
  const agentName = `agent ${agent}`;
  if (agent !== null)
    await collector.attempt(agentName, () => collector.listAgent(new SshAgent(agent, signal)));
  const chosen: (readonly [Buffer, string])[] = [];
  const choose = (name: string, read: () => Promise<Buffer | null> | Buffer | null) =>
    collector.attempt(name, async () => {
      const key = await read();
      if (key !== null) chosen.push([key, name]);
    });
  if (pasted?.key) await choose('ssh.key', () => collector.load(pasted.key!.reveal(), null));
  for (const file of sources.certificateFiles)
    await choose(file, () => {
      const certificate = readPublicKey(readIfExists(file) ?? '');
      if (certificate === null) throw new Error('it is missing, or is not a certificate');
      return certificate;
    });
  for (const file of keyFiles) {
    await choose(file, () => collector.load(sources.readKey(file), readIfExists(`${file}.pub`)));
    const certificate = `${file.replace(/\.pub$/, '')}-cert.pub`;
    await choose(certificate, () => readPublicKey(readIfExists(certificate) ?? ''));
  }
  // A host allows only a few attempts, so the keys that the user has named go first.
  const offerAgent = (): void => {
    if (agent === null || sources.identitiesOnly) return;
    collector.offers.names.push(agentName);
    for (const signer of collector.inAgent) collector.offer(signer, agentName);
  };
  const isInAgent = (key: Buffer) => collector.inAgent.some((signer) => signer.key.equals(key));
  const first = chosen.filter(([key]) => !sources.hasDefaultKeys || isInAgent(key));
  for (const [key, name] of first) await collector.attempt(name, () => collector.select(key, name));
  offerAgent();
  for (const [key, name] of chosen.filter((one) => !first.includes(one)))
    await collector.attempt(name, () => collector.select(key, name));
  return collector.offers;
}
