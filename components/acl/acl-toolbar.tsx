'use client';

import { ChevronDown, FolderKey, KeyRound, ListPlus } from 'lucide-react';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { Button } from '@/components/ui/button';
import { Menu, MenuItem } from '@/components/ui/menu';
import { presetNames, presets } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import { DigestDialog } from './digest-dialog';

export interface AclToolbarProps {
  readonly cluster: string;
  readonly version: number;
  readonly locked: string | null;
  readonly entries: readonly AclEntry[];
  readonly onChange: (entries: readonly AclEntry[]) => void;
  /** Why the user cannot change the ACLs of the subtree. */
  readonly subtreeRefusal: string | null;
  readonly onChangeSubtree: () => void;
}

export function AclToolbar(props: AclToolbarProps) {
  const { cluster, version, locked, entries, onChange, subtreeRefusal } = props;
  const t = useTranslations('acl');
  const [digest, setDigest] = useState(false);
  const disabled = locked !== null;
  const add = (entry: AclEntry): void => onChange([...entries, entry]);
  return (
    <div className="flex flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
      <Term id="aversion" className="text-xs text-ink-2">
        {t('version', { version: String(version) })}
      </Term>
      <Term id="permissions" className="text-xs text-ink-2">
        {t('permissions')}
      </Term>
      <div className="ml-auto flex flex-wrap items-center gap-1">
        <Button
          tone="quiet"
          icon={FolderKey}
          disabled={disabled || subtreeRefusal !== null}
          title={subtreeRefusal ?? undefined}
          onClick={props.onChangeSubtree}
        >
          {t('change.open')}
        </Button>
        <Menu
          align="end"
          trigger={
            <Button tone="quiet" disabled={disabled}>
              {t('preset')}
              <ChevronDown aria-hidden size={13} />
            </Button>
          }
        >
          {presetNames.map((name) => (
            <MenuItem
              key={name}
              onSelect={() =>
                onChange(presets[name].map((entry) => ({ ...entry, permissions: [...entry.permissions] })))
              }
            >
              {t(`presets.${name}`)}
            </MenuItem>
          ))}
        </Menu>
        <Button tone="quiet" icon={KeyRound} disabled={disabled} onClick={() => setDigest(true)}>
          {t('digest.open')}
        </Button>
        <Button
          icon={ListPlus}
          disabled={disabled}
          onClick={() => add({ scheme: 'digest', id: '', permissions: ['READ'] })}
        >
          {t('add')}
        </Button>
      </div>
      {digest && (
        <DigestDialog
          cluster={cluster}
          onClose={() => setDigest(false)}
          onUse={(id) => {
            setDigest(false);
            add({ scheme: 'digest', id, permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] });
          }}
        />
      )}
    </div>
  );
}
