import type { CSSProperties } from 'react';
import type { Instance } from '@/lib/api/instances';
import {
  fieldNames,
  isInNames,
  cellTextOf,
  type InstanceField,
  type FieldWords,
  type InstanceKind,
} from './instance-rows';

export interface InstanceColumn {
  readonly field: InstanceField;
  /** Aligned to the right, and never cut. */
  readonly isFigure: boolean;
  readonly style: CSSProperties;
}

/** The columns of a list of instances. One appears when any instance has something for it. */
export interface InstanceLayout {
  readonly isInNames: boolean;
  readonly addressPx: number;
  /** The least widths of the address, and of the rest of a row. A narrower table scrolls. */
  readonly addressMinPx: number;
  readonly restMinPx: number;
  readonly columns: readonly InstanceColumn[];
}

/** Rows off screen cannot be laid out, so widths are estimated from the number of characters. */
const characterPx = 7.4;
/** Room for the marks beside an address. */
const marksPx = 26;
const addressCharactersMin = 16;
const uncutAddress = '255.255.255.255:65535';
const fieldCharactersMax = 40;
const gapPx = 8;
const paddingPx = 24;
/** Fits a date with hours and minutes. */
const sincePx = 104;
/** Cutting a narrower column would leave nothing to read. */
const uncutPx = 64;
/** Extra characters in the weight column, for the sort arrow and for the icon of a Dubbo override rule. */
const markCharacters = 2;
/** An id is usually a UUID, whose beginning is enough to recognise it. */
const shrinkOf: Partial<Record<InstanceField, number>> = {
  id: 20,
  otherListeners: 20,
  weight: 0,
  since: 0,
  status: 0,
};

/** A Chinese character is about as wide as two letters, and a capital is a little wider than one. */
const widthOf = (text: string): number =>
  text.length + (text.match(/[\u2E80-\uFFEF]/g)?.length ?? 0) + (text.match(/[A-Z]/g)?.length ?? 0) / 4;

export function layoutOf(
  kind: InstanceKind,
  instances: readonly Instance[],
  words: FieldWords,
  headOf: (field: InstanceField) => string,
): InstanceLayout {
  const widest = (of: (instance: Instance) => string): number =>
    instances.reduce((most, instance) => Math.max(most, widthOf(of(instance))), 0);
  const basisOf = (field: InstanceField): number => {
    if (field === 'since') return sincePx;
    // The protocol column is omitted (width 0) if every instance uses the default protocol, `dubbo`.
    if (field === 'protocol' && instances.every(({ fields }) => (fields[field] ?? 'dubbo') === 'dubbo'))
      return 0;
    if (field === 'level' && instances.every(({ fields }) => fields[field] === undefined)) return 0;
    const width = Math.min(
      fieldCharactersMax,
      widest((instance) => cellTextOf(instance, field, words)),
    );
    const marked = field === 'weight' ? width + markCharacters : width;
    return width === 0 ? 0 : Math.ceil(characterPx * Math.max(marked, widthOf(headOf(field)) + 1));
  };
  const columns = fieldNames.flatMap((field) => {
    const basis = basisOf(field);
    const isFigure = field === 'weight' || field === 'since';
    const shrink = basis < uncutPx ? 0 : (shrinkOf[field] ?? 1);
    const minWidth =
      shrink === 0 ? basis : Math.min(basis, field === 'otherListeners' ? 2 * uncutPx : uncutPx);
    return basis === 0 ? [] : [{ field, isFigure, style: { flex: `1 ${shrink} ${basis}px`, minWidth } }];
  });
  const addressWidth = Math.max(
    addressCharactersMin,
    widest(({ address }) => address),
  );
  const addressPxOf = (characters: number): number => Math.ceil(characterPx * characters) + marksPx;
  return {
    isInNames: isInNames(kind),
    addressPx: addressPxOf(addressWidth),
    addressMinPx: addressPxOf(Math.min(addressWidth, uncutAddress.length)),
    restMinPx: columns.reduce((sum, { style }) => sum + style.minWidth + gapPx, paddingPx),
    columns,
  };
}
