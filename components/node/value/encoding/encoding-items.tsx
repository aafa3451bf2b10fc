'use client';

import { X } from 'lucide-react';
import { useMemo } from 'react';
import { useTranslations } from 'use-intl';
import { MenuChoice, MenuItem, MenuSeparator } from '@/components/ui/menu';
import { useReadablePath } from '@/components/ui/readable-path';
import { readableIn } from '@/lib/base/decode-text';
import { encodingName, encodings, type Encoding } from '@/lib/base/encodings';
import { ruleFinder } from '@/lib/data/values/path-rules';
import { useDeclarations } from '@/lib/queries/encodings';
import { usePermissions } from '@/lib/queries/permissions';
import type { ShownValue } from '../use-value-draft';
import { chooseEncoding, useReadings } from './choices';
import { useDeclare } from './use-declare';

/** The menu items that choose an encoding, each with the start of the value in it. */
export function EncodingItems({ value }: { readonly value: ShownValue }) {
  const t = useTranslations('node.encoding');
  const { inner, form } = value.draft.open;
  const readings = useReadings(inner);
  // Readings list each text once. Here every valid encoding can be chosen, as for an ASCII value in a GBK folder.
  const offered = useMemo(() => {
    const starts = new Map(readings.map(({ encoding, start }) => [readableIn(inner, encoding), start]));
    return [...new Set([...readings.map(({ encoding }) => encoding), ...encodings])].flatMap((encoding) => {
      const text = readableIn(inner, encoding);
      return text === null ? [] : [{ encoding, start: starts.get(text) }];
    });
  }, [inner, readings]);
  return (
    <>
      <Declaration value={value} />
      {offered.length === 0 ? (
        <MenuItem disabled onSelect={() => undefined}>
          {t('none')}
        </MenuItem>
      ) : (
        <MenuChoice<string>
          label={t(value.dirty ? 'whileDirty' : 'title')}
          value={form ?? ''}
          onChange={(encoding) => chooseEncoding(value, encoding as Encoding)}
          options={offered.map(({ encoding, start }) => ({
            value: encoding,
            label: <span className="whitespace-nowrap">{encodingName(encoding)}</span>,
            hint: (
              <span translate="no" className="block max-w-[min(20rem,40vw)] truncate font-mono text-ink-2">
                {start}
              </span>
            ),
            disabled: value.dirty,
          }))}
        />
      )}
    </>
  );
}

/** Says where the encoding of the znode is declared, and removes a declaration that was made in the page. */
function Declaration({ value: { cluster, draft } }: { readonly value: ShownValue }) {
  const t = useTranslations('node.encoding');
  const readable = useReadablePath();
  const may = usePermissions(cluster);
  const { declare } = useDeclare(cluster);
  const rule = ruleFinder(useDeclarations(cluster).data?.paths ?? [])(draft.path);
  if (rule === null) return null;
  const values = { encoding: encodingName(rule.encoding), path: readable(rule.path) };
  return (
    <>
      <MenuItem disabled onSelect={() => undefined}>
        <span className="block max-w-72 py-1 text-xs wrap-anywhere text-ink-2">
          {t(rule.isConfigured ? 'declaredInFile' : 'declaredInPage', values)}
        </span>
      </MenuItem>
      {!rule.isConfigured && may.below('edit', rule.path) && (
        <MenuItem icon={X} onSelect={() => void declare({ path: rule.path, encoding: null })}>
          {t('remove')}
        </MenuItem>
      )}
      <MenuSeparator />
    </>
  );
}
