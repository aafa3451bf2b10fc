'use client';

import { useState, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { CheckedMember, ConnectionTestResponse } from '@/lib/api/managed-clusters';
import { canBeAdded, isRecommended } from './test-outcome';

export interface MemberChoice {
  readonly members: readonly CheckedMember[];
  /** Their addresses. */
  readonly chosen: readonly string[];
  readonly choose: (member: string, isChosen: boolean) => void;
}

/** Each result starts with the members that answer. */
export function useMemberChoice(result: ConnectionTestResponse | null): MemberChoice {
  const [picked, setPicked] = useState({ result, members: new Map<string, boolean>() });
  const picks = picked.result === result ? picked.members : new Map<string, boolean>();
  const members = result?.checkedMembers ?? [];
  return {
    members,
    chosen: members.flatMap((one) =>
      one.member !== null && (picks.get(one.member) ?? isRecommended(one)) ? [one.member] : [],
    ),
    choose: (member, isChosen) => setPicked({ result, members: new Map(picks).set(member, isChosen) }),
  };
}

/** Holds what a test has found to offer, and its buttons. */
export function OfferBand({ children }: { readonly children: ReactNode }) {
  return <div className="flex flex-col gap-2 border-t border-line bg-accent-soft p-3">{children}</div>;
}

/** Lists the members that the connection string lacks, with what the console found at their addresses. */
export function MemberOffer({ choice: { members, chosen, choose } }: { readonly choice: MemberChoice }) {
  const t = useTranslations('settings.test.others');
  const title = t('title', { count: members.length });
  return (
    <div role="group" aria-label={title} className="flex flex-col gap-2">
      <p>
        <span className="font-medium">{title}</span> <span className="text-ink-2">{t('why')}</span>
      </p>
      <ul>
        {members.map((one) => (
          <li key={one.id}>
            <label className="flex min-h-6 items-baseline gap-2">
              <input
                type="checkbox"
                className="shrink-0 translate-y-0.5 accent-accent"
                disabled={!canBeAdded(one)}
                checked={one.member !== null && chosen.includes(one.member)}
                onChange={({ target }) => choose(one.member!, target.checked)}
              />
              <span className="min-w-0 text-xs wrap-anywhere">
                <span className="mr-1 font-mono">{one.member ?? `server.${one.id}`}</span>{' '}
                <span className="text-ink-2">
                  {t(`states.${one.state}`, { guessed: String(one.isGuessed) })}
                </span>
              </span>
            </label>
          </li>
        ))}
      </ul>
    </div>
  );
}
