import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, vi } from 'vitest';
import { stringify } from 'yaml';
import { type Child, startChild } from '../child';
import { freePorts } from '../ports';
import { cacheFolder } from '../releases.ts';

/** The real etcd, API server and StatefulSet controller, on loopback. `home/kubeconfig` leads Helm to them. */
export class ControlPlane {
  private readonly children: Child[] = [];
  private readonly token = randomUUID();
  private server = '';

  constructor(private readonly home: string) {}

  private file(name: string, content?: string): string {
    const file = path.join(this.home, name);
    if (content !== undefined) writeFileSync(file, content, { mode: 0o600 });
    return file;
  }

  private run(program: string, flags: Readonly<Record<string, string | number | boolean>>): Child {
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    this.children.push(startChild(path.join(cacheFolder, program), args));
    return this.children.at(-1)!;
  }

  async start(): Promise<void> {
    const [etcd, peers, port] = await freePorts(3);
    this.server = `https://127.0.0.1:${port}`;
    this.run('etcd/bin/etcd', {
      'data-dir': this.file('etcd'),
      'listen-client-urls': `http://127.0.0.1:${etcd}`,
      'advertise-client-urls': `http://127.0.0.1:${etcd}`,
      'listen-peer-urls': `http://127.0.0.1:${peers}`,
      'unsafe-no-fsync': true,
    });
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = this.file('accounts.key', privateKey.export({ type: 'pkcs8', format: 'pem' }).toString());
    const api = this.run('kubernetes/bin/kube-apiserver', {
      'etcd-servers': `http://127.0.0.1:${etcd}`,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': port!,
      'cert-dir': this.home,
      'token-auth-file': this.file('tokens.csv', `${this.token},admin,admin,system:masters\n`),
      'service-account-issuer': this.server,
      'service-account-key-file': key,
      'service-account-signing-key-file': key,
      'service-cluster-ip-range': '10.96.0.0/24',
    });
    const state = (): Promise<string> => this.send('GET', '/readyz').catch(() => api.output().slice(-2_000));
    await vi.waitFor(async () => expect(await state()).toBe('ok'), { timeout: 180_000, interval: 250 });
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'test',
      clusters: [
        {
          name: 'test',
          cluster: { server: this.server, 'certificate-authority': this.file('apiserver.crt') },
        },
      ],
      users: [{ name: 'test', user: { token: this.token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    };
    this.run('kubernetes/bin/kube-controller-manager', {
      kubeconfig: this.file('kubeconfig', stringify(config)),
      controllers: 'statefulset,serviceaccount,garbagecollector',
      'leader-elect': false,
      'secure-port': 0,
    });
  }

  /** Returns the body of the answer. Rejects with its status if the request fails. */
  send(method: string, address: string, body?: object, type = 'application/json'): Promise<string> {
    return new Promise((resolve, reject) => {
      const content = body === undefined ? '' : JSON.stringify(body);
      const headers = {
        authorization: `Bearer ${this.token}`,
        'content-type': type,
        'content-length': Buffer.byteLength(content),
      };
      const ca = readFileSync(this.file('apiserver.crt'));
      request(`${this.server}${address}`, { method, headers, ca }, (response) => {
        text(response).then((answer) => {
          if (response.statusCode! < 300) resolve(answer);
          else reject(new Error(`${response.statusCode} for ${method} ${address}: ${answer}`));
        }, reject);
      })
        .on('error', reject)
        .end(content);
    });
  }

  async get<Result>(address: string): Promise<Result> {
    return JSON.parse(await this.send('GET', address)) as Result;
  }

  async patch(address: string, changes: object): Promise<void> {
    await this.send('PATCH', address, changes, 'application/merge-patch+json');
  }

  async stop(): Promise<void> {
    await Promise.all(this.children.map((child) => child.kill()));
  }
}
