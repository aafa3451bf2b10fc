import 'server-only';
import { isOnStandby } from '@/lib/config/standby';
import { ownAddress } from '@/lib/services/bulk/archive/succession';
import type { Condition } from './notices';

/** A replaced console says so in every message. It gives its address, because its successor has the same name and links. */
export function withSender<Sent extends Condition>(condition: Sent): Sent {
  if (!isOnStandby()) return condition;
  return { ...condition, text: `From the replaced console on ${ownAddress()}: ${condition.text}` };
}
