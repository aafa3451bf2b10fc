import type { QuotaResponse } from '@/lib/api/quotas';
import { mapSides, type Edit, type Merger, type Revision } from '@/lib/data/editing/edit';
import { mergeEntries } from '@/lib/data/editing/merge-entries';
import { formOf, limitNames, type LimitName, type QuotaForm } from './quota-form';

export interface QuotaEdit extends Edit<QuotaForm> {
  readonly reason: string;
}

export function isQuotaEdit(stored: unknown): stored is QuotaEdit {
  const { base, draft, reason } = stored as Partial<QuotaEdit>;
  const texts = limitNames.flatMap((name) => [base?.content?.[name], draft?.[name]]);
  return [...texts, base?.czxid, reason].every((text) => typeof text === 'string');
}

/** A missing quota is one without limits, so that its creation and deletion merge like any other change. */
export function revisionOf(quota: Pick<QuotaResponse, 'czxid' | 'version' | 'limits'>): Revision<QuotaForm> {
  return { czxid: quota.czxid ?? '', version: quota.version ?? -1, content: formOf(quota.limits) };
}

export const sameForm = (one: QuotaForm, other: QuotaForm): boolean =>
  limitNames.every((name) => one[name] === other[name]);

export function quotaMerger(nameOf: (name: LimitName) => string, noLimit: string): Merger<QuotaForm> {
  return {
    same: sameForm,
    merge(sides, resolve) {
      const fields = mapSides(sides, (form) => new Map(limitNames.map((name) => [name, form[name]])));
      return Object.fromEntries(
        mergeEntries(fields, (text) => text || noLimit, resolve, nameOf),
      ) as QuotaForm;
    },
  };
}

/** Applies typing to a field. If the field showed the current limit, that limit is the base of the new text. */
export function withLimit(
  edit: QuotaEdit,
  name: LimitName,
  text: string,
  shownCurrent: string | null,
): QuotaEdit {
  const content = { ...edit.base.content, ...(shownCurrent !== null && { [name]: shownCurrent }) };
  return { ...edit, base: { ...edit.base, content }, draft: { ...edit.draft, [name]: text } };
}
