import type { Explained } from '@/lib/base/localized-text';
import { type Arguments, localizeKey, type ServerTexts } from '@/lib/i18n/localize';

/** Why a rolling restart waits, stops or does not start. */
export interface Reason extends Explained {
  readonly cause: string;
}

type Texts = ServerTexts['restarts'];

export const reason = <Cause extends keyof Texts['is']>(
  cause: Cause,
  ...[values]: Arguments<`${Texts['is'][Cause]} ${Texts['next'][Cause]}`>
): Reason => ({
  cause,
  is: localizeKey(`restarts.is.${cause}`, values),
  next: localizeKey(`restarts.next.${cause}`, values),
});
