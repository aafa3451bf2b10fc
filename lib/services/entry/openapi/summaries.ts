import { routes as english } from '@/lib/i18n/en/routes';
import type { Locale } from '@/lib/i18n/locale';
import { routes as chinese } from '@/lib/i18n/zh-CN/routes';

export interface RouteSummary {
  readonly topic: string;
  readonly summary: string;
  /** The route's position in the document. */
  readonly order: number;
}

/** Returns the topic and summary of each route, by a key such as `GET clusters/[cluster]/node`. */
export function summariesIn(locale: Locale): ReadonlyMap<string, RouteSummary> {
  const rows = Object.entries(locale === 'zh-CN' ? chinese : english).flatMap(([topic, routes]) =>
    Object.entries<string>(routes).map(([key, summary]) => ({ key, topic, summary })),
  );
  return new Map(rows.map(({ key, topic, summary }, order) => [key, { topic, summary, order }]));
}
