import 'server-only';
import type { KerberosResponse, KerberosStep } from '@/lib/api/kerberos';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { checkKerberos } from '@/lib/connect/kerberos-check/check';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { countRequest } from '@/lib/services/core/meter/meter';

/** Concurrent callers share the result of the running test. */
class KerberosTest {
  private running: Promise<KerberosResponse> | null = null;

  constructor(private readonly settings: ClusterSettings) {}

  run(): Promise<KerberosResponse> {
    this.running ??= this.walk().finally(() => (this.running = null));
    return this.running;
  }

  private async walk(): Promise<KerberosResponse> {
    const { id, kerberos, members } = this.settings;
    const steps: KerberosStep[] = [];
    if (kerberos === null) return { at: clock.now(), steps };
    const { login, naming } = kerberos;
    const dialer = clusterDialer(this.settings);
    const onRequest = (): void => countRequest(id);
    for await (const step of checkKerberos({ login, naming, members, dialer, onRequest })) steps.push(step);
    return { at: clock.now(), steps };
  }
}

export const kerberosTest = perCluster(
  'kerberosTests',
  (settings: ClusterSettings) => new KerberosTest(settings),
);
