import 'server-only';
import type { Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { parseSrvr } from '../command-output/state';
import { sendFourLetterWord } from '../four-letter/send';
import type { AskSrvr } from './turns';

/** Sends the `srvr` words that establish who answers at an address. */

const bytesMax = 16_384;
/** One of a name's addresses may be unreachable, and the reading waits for the series. */
export const seriesTimeoutMs = 1_000;

export function srvrReader(member: Member, dialer: Dialer, timeoutMs = 2_000): AskSrvr {
  return async () => {
    const reply = await sendFourLetterWord(member, 'srvr', { dialer, timeoutMs, bytesMax }).catch(() => null);
    const answer = parseSrvr(reply?.text ?? '');
    return answer.mode === null ? null : answer;
  };
}

/** Takes the addresses of a name in turn, as sessions do. Words otherwise keep to one. */
export const inTurn = (dialer: Dialer): Dialer => ({
  connect: (target, how) => dialer.connect(target, { ...how, onAddresses: () => undefined }),
});

export const seriesReader = (member: Member, dialer: Dialer): AskSrvr =>
  srvrReader(member, inTurn(dialer), seriesTimeoutMs);
