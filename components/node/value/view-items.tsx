'use client';

import { memo } from 'react';
import { useTranslations } from 'use-intl';
import { MenuChoice, MenuItem, MenuSeparator, MenuToggle, Submenu } from '@/components/ui/menu';
import { Segmented } from '@/components/ui/segmented';
import { useSteady } from '@/components/ui/use-steady';
import { encodingName } from '@/lib/base/encodings';
import { isEncoding, type ValueForm } from '@/lib/data/values/decoded-value';
import { storedTextOf, type Draft } from './draft';
import { EncodingItems } from './encoding/lazy';
import { shapes, type OpenValue, type Shape } from './open-value';
import { prettyPrintValue } from './pretty-print';
import type { ShownValue } from './use-value-draft';

export const hasFields = (shape: Shape): shape is 'json' | 'yaml' | 'properties' =>
  shape === 'json' || shape === 'yaml' || shape === 'properties';

/** Returns a function that names a form. A protobuf message is named without its package. */
export function useFormName({ protobuf }: OpenValue): (form: ValueForm) => string {
  const t = useTranslations('node.value.forms');
  return (form) => {
    if (isEncoding(form)) return encodingName(form);
    return (form === 'schema' ? protobuf?.hint.message.split('.').at(-1) : undefined) ?? t(form);
  };
}

interface ViewItemsProps {
  readonly value: ShownValue;
  readonly onProtobuf: () => void;
}

/** The menu items that change how a value is shown. They are rendered only while the menu is open. */
export function ViewItems({ value, onProtobuf }: ViewItemsProps) {
  const t = useTranslations('node.value');
  const { draft, choice, dirty } = value;
  const { open, shape, layout } = draft;
  const showsFields = hasFields(shape) && choice.fields === true;
  const showsText = shape !== 'hex' && !showsFields;
  const canLayOut = layout !== null || (choice.asStored === true && canPrettyPrint(draft));
  return (
    <>
      {showsText && canLayOut && (
        <MenuToggle checked={layout !== null} onChange={value.setLayout}>
          {t('layout')}
        </MenuToggle>
      )}
      {showsText && (
        <MenuToggle checked={choice.noWrap !== true} onChange={(wrap) => value.choose({ noWrap: !wrap })}>
          {t('wrap')}
        </MenuToggle>
      )}
      {(draft.raw || open.layers.length > 0) && (
        <MenuToggle checked={draft.raw} disabled={dirty} onChange={value.setRaw}>
          {t('raw')}
        </MenuToggle>
      )}
      <Submenu label={t('shape')}>
        <MenuChoice<Shape>
          value={shape}
          onChange={value.setShape}
          options={shapes
            .filter((option) => option !== 'hex')
            .map((option) => ({
              value: option,
              label: t(`shapes.${option}`),
              hint: option === open.shape ? t('detected') : undefined,
              disabled: open.text === null && option !== 'base64',
            }))}
        />
      </Submenu>
      {!draft.raw && <FormItems value={value} onProtobuf={onProtobuf} />}
    </>
  );
}

const canPrettyPrint = (draft: Draft): boolean => prettyPrintValue(draft.shape, storedTextOf(draft)) !== null;

/** Selects how to decode the bytes. Changing that would discard unsaved edits. */
function FormItems({ value, onProtobuf }: ViewItemsProps) {
  const t = useTranslations('node.value');
  const protobuf = useTranslations('protobuf');
  const { open, chosenForm: chosen } = value.draft;
  const nameOf = useFormName(open);
  const isText = open.form !== null && isEncoding(open.form);
  const guess = chosen === null && open.form !== null ? nameOf(open.form) : null;
  const forms = new Set([...open.otherForms, ...(chosen === null || isText ? [] : [chosen])]);
  // An encoding is not detected, and is marked in the list of encodings.
  const detected = {
    value: 'guess',
    label: guess ?? t('guess'),
    hint: guess === null ? undefined : t('detected'),
  } as const;
  return (
    <Submenu label={t('form')} disabled={value.dirty}>
      {open.inner.length > 0 && (
        <>
          <MenuItem onSelect={onProtobuf}>{protobuf('open')}</MenuItem>
          <MenuChoice<ValueForm | 'guess'>
            value={chosen ?? 'guess'}
            onChange={(form) => value.setForm(form === 'guess' ? null : form)}
            options={[
              ...(chosen === null && isText ? [] : [detected]),
              ...[...forms].map((form) => ({ value: form, label: nameOf(form) })),
            ]}
          />
          <MenuSeparator />
        </>
      )}
      <EncodingItems value={value} />
    </Submenu>
  );
}

export type ValueView = 'text' | 'fields' | 'hex';

export function ViewSwitch({ value, view }: { readonly value: ShownValue; readonly view: ValueView }) {
  const { open, shape, raw } = value.draft;
  const textShape = [shape, open.shape].find((one) => one !== 'hex') ?? 'text';
  const isBinary = view === 'hex' && open.text === null;
  const show = useSteady((next: ValueView): void => {
    if (next === 'hex') return value.setShape('hex');
    if (isBinary) value.setRaw(false);
    else if (view === 'hex') value.setShape(textShape);
    value.choose({ fields: next === 'fields' });
  });
  const hasText = !isBinary || (raw && !value.dirty);
  return <Views view={view} hasText={hasText} hasFields={hasFields(textShape)} onChange={show} />;
}

interface ViewsProps {
  readonly view: ValueView;
  readonly hasText: boolean;
  readonly hasFields: boolean;
  readonly onChange: (view: ValueView) => void;
}

/** Memoized, because it is the most expensive part of the toolbar, and rarely changes between keystrokes or znodes. */
const Views = memo(function Views({ view, onChange, ...offered }: ViewsProps) {
  const t = useTranslations('node.value');
  const options = [
    { value: 'text', label: t('shapes.text'), disabled: !offered.hasText },
    { value: 'fields', label: t('fields'), disabled: !offered.hasFields },
    { value: 'hex', label: t('shapes.hex') },
  ] as const;
  return (
    <Segmented label={t('shape')} value={view} onChange={onChange} options={options} className="mr-auto" />
  );
});
