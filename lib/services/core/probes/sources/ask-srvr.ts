import 'server-only';
import type { Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { parseSrvr } from '@/lib/services/core/command-output/state';
import { sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import type { AskSrvr } from '../shared-address/turns';

/** Sends the `srvr` commands that detect whether several members answer at one address. */

const bytesMax = 16_384;
/** Short, because the reading waits for the whole series, and one IP address of a host name may be unreachable. */
export const seriesTimeoutMs = 1_000;

export function srvrReader(member: Member, dialer: Dialer, timeoutMs = 2_000): AskSrvr {
  return async () => {
    const reply = await sendFourLetterWord(member, 'srvr', { dialer, timeoutMs, bytesMax }).catch(() => null);
    const answer = parseSrvr(reply?.text ?? '');
    return answer.mode === null ? null : answer;
  };
}

/** Rotates through the IP addresses of a host name, as sessions do. Four-letter words otherwise always use the same one. */
export const inTurn = (dialer: Dialer): Dialer => ({
  connect: (target, how) => dialer.connect(target, { ...how, onAddresses: () => undefined }),
});

export const seriesReader = (member: Member, dialer: Dialer): AskSrvr =>
  srvrReader(member, inTurn(dialer), seriesTimeoutMs);
