/** A text in all languages. The server formats it, so browsers load no catalogue for it. */
export interface LocalizedText {
  readonly en: string;
  readonly zh: string;
}

export const inLanguage = ({ en, zh }: LocalizedText, locale: string): string =>
  locale.startsWith('zh') ? zh : en;

/** A problem (`is`, without a full stop) and what to do about it (`next`, in whole sentences). */
export interface Explained {
  readonly is: LocalizedText;
  readonly next: LocalizedText;
  /** A line in `next` that users copy. */
  readonly line?: string;
}
