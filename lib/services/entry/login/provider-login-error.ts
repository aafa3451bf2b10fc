import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { type Arguments, localizeKey, type ServerTexts } from '@/lib/i18n/localize';

type Texts = ServerTexts['login'];

/** A login at a provider failed. The user sees `text`; `detail` is only for the log. */
export class ProviderLoginError<Kind extends keyof Texts = keyof Texts> extends Error {
  readonly text: LocalizedText;

  constructor(kind: Kind, values: Arguments<Texts[Kind]>[0], detail: string, options?: ErrorOptions) {
    super(`${kind}: ${detail}`, options);
    this.text = localizeKey(`login.${kind}`, values);
  }
}
