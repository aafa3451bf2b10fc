import { type Dialer, dialerOver } from '@/lib/client/dialer';
import { sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import { Tunnels } from '@/lib/connect/tunnel/tunnels';
import { type EnsembleOptions, MixedEnsemble } from './ensemble-members';
import type { HiddenNetwork } from './hidden-network';

/** An ensemble in a hidden network. The test reaches it with `dialer`, through its own bastion. */
export async function hiddenEnsemble(
  network: HiddenNetwork,
  options: EnsembleOptions,
): Promise<{ ensemble: MixedEnsemble; dialer: Dialer }> {
  const ensemble = await MixedEnsemble.prepare({
    ...options,
    wrap: network.wrap,
    hostOf: (id) => `zk${id}.hidden`,
  });
  const { ssh } = await network.bastion();
  const dialer = dialerOver(new Tunnels({ ssh, socks5: null, members: ensemble.members }).transport, {
    tls: null,
  });
  const limits = { dialer, timeoutMs: 10_000, bytesMax: 1 << 20 };
  for (const member of ensemble.members) {
    member.word = async (word) => (await sendFourLetterWord(member, word as 'srvr', limits)).text;
    await member.start();
  }
  await ensemble.allServing();
  return { ensemble, dialer };
}
