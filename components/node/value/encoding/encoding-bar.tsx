'use client';

import { ChevronDown } from 'lucide-react';
import { useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '@/components/ui/button';
import { Menu } from '@/components/ui/menu';
import { useReadablePath } from '@/components/ui/readable-path';
import { ReadingList } from '@/components/ui/reading-list';
import { isInDoubt } from '@/lib/base/decode-text';
import { encodingName, keepsAscii, type Encoding } from '@/lib/base/encodings';
import { startsWithUtf16Mark } from '@/lib/data/values/bytes';
import { useDeclarations } from '@/lib/queries/encodings';
import { usePermissions } from '@/lib/queries/permissions';
import type { ShownValue } from '../use-value-draft';
import { chooseEncoding, placesToDeclare, useReadings } from './choices';
import { EncodingItems } from './encoding-items';
import { unkeptEncodingOf } from './state';
import { useDeclare } from './use-declare';

export interface EncodingBarProps {
  readonly value: ShownValue;
  /** Moves the focus on, because the bar disappears. */
  readonly onDone: () => void;
}

/** Offers the readings of a value that is not decoded, and then offers to keep the chosen one. */
export function EncodingBar({ value, onDone }: EncodingBarProps) {
  const bar = useRef<HTMLDivElement>(null);
  const chosen = unkeptEncodingOf(value.draft);
  // Loads them early, so that the offer is complete when it appears.
  useDeclarations(value.cluster);
  const choose = (encoding: Encoding): void => {
    bar.current?.focus();
    chooseEncoding(value, encoding);
  };
  return (
    <div ref={bar} tabIndex={-1} className="outline-none">
      {chosen === null ? (
        !value.dirty && <Readings value={value} onChoose={choose} />
      ) : (
        <KeepOffer value={value} encoding={chosen} onDone={onDone} />
      )}
    </div>
  );
}

const firstReadings = 3;

function Readings({
  value,
  onChoose,
}: {
  readonly value: ShownValue;
  readonly onChoose: (one: Encoding) => void;
}) {
  const t = useTranslations('node.encoding');
  const { inner, codec } = value.draft.open;
  const all = useReadings(inner);
  // Almost any bytes are valid UTF-16. Without a sign of it, such readings stay in the menu.
  const isMarked = startsWithUtf16Mark(inner);
  const utf16 = all.filter(
    ({ encoding, start }) => !keepsAscii(encoding) && (isMarked || /^[ -~]{3}/.test(start)),
  );
  const readings = [...utf16, ...all.filter(({ encoding }) => keepsAscii(encoding))];
  if (readings.length === 0) return null;
  return (
    <section aria-label={t('title')} className="border-b border-line bg-sunken px-1 py-1.5">
      <div className="flex items-center gap-2 pl-2">
        <p className="grow text-sm">
          {t(isInDoubt(inner, codec.encoding) ? 'inDoubt' : 'undecoded', {
            encoding: encodingName(codec.encoding),
          })}
        </p>
        <Menu
          align="end"
          trigger={
            <Button tone="quiet" icon={ChevronDown}>
              {t('more')}
            </Button>
          }
        >
          <EncodingItems value={value} />
        </Menu>
      </div>
      <ReadingList readings={readings.slice(0, firstReadings)} onChoose={onChoose} />
    </section>
  );
}

function KeepOffer({ value, encoding, onDone }: EncodingBarProps & { readonly encoding: Encoding }) {
  const t = useTranslations('node.encoding');
  const common = useTranslations('common');
  const readable = useReadablePath();
  const { cluster, draft } = value;
  const may = usePermissions(cluster);
  const declarations = useDeclarations(cluster).data?.paths;
  const { declare, isPending } = useDeclare(cluster);
  const places = declarations === undefined ? [] : placesToDeclare(draft.path, declarations);
  const allowed = places.filter((path) => may.below('edit', path));
  const keep = (path: string): void => {
    onDone();
    void declare({ path, encoding });
  };
  const labelOf = (path: string): string => {
    if (path === '/') return t('keepAll');
    return path === draft.path ? t('keepZnode') : t('keepFolder', { path: readable(path) });
  };
  return (
    <div className="flex flex-wrap items-center gap-1.5 border-b border-line bg-sunken px-3 py-1.5">
      <p role="status" className="mr-auto text-sm">
        {t(allowed.length > 0 ? 'offer' : 'chosen', { encoding: encodingName(encoding) })}
      </p>
      <div className="flex min-w-0 flex-wrap gap-1.5">
        {allowed.map((path, index) => (
          <Button
            key={path}
            tone={index === 0 ? 'default' : 'quiet'}
            disabled={isPending}
            title={labelOf(path)}
            className="max-w-full"
            onClick={() => keep(path)}
          >
            <span className="max-w-80 truncate">{labelOf(path)}</span>
          </Button>
        ))}
        {!value.dirty && (
          <Button
            tone="quiet"
            onClick={() => {
              onDone();
              value.setForm(null);
            }}
          >
            {common('cancel')}
          </Button>
        )}
      </div>
    </div>
  );
}
