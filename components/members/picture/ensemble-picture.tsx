'use client';

import { Users } from 'lucide-react';
import { useId } from 'react';
import { useTranslations } from 'use-intl';
import { Term } from '@/components/terms/term';
import { cx } from '@/components/ui/cx';
import { CopyId, Unknown } from '@/components/ui/values';
import { isSharedAddress } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';
import { epochOf, referenceZxid } from '../lag';
import { useLagText } from '../member-lag';
import { isServing, memberStateOf, type MemberState } from '../member-state';
import { layoutOf, picturedMax, shortNames, type Point } from './layout';
import { MemberLink } from './member-link';
import { MemberNode, placedAt } from './member-node';

export interface EnsemblePictureProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
}

/** The ensemble, live: the leader in the middle, and the other members around it. Hidden for one member, and for too many. */
export function EnsemblePicture({ cluster, overview }: EnsemblePictureProps) {
  const t = useTranslations('overview.picture');
  const common = useTranslations('common');
  const { members } = overview;
  if (members.length < 2 || members.length > picturedMax) return null;
  const newest = referenceZxid(overview);
  const epoch = epochOf(members.find(({ role }) => role === 'leader')?.zxid ?? null);
  return (
    <section
      aria-label={t('label')}
      className="flex min-h-97 min-w-0 flex-col overflow-clip rounded-base border border-line bg-surface"
    >
      <Drawing cluster={cluster} overview={overview} newest={newest} />
      <footer className="flex h-8 shrink-0 items-center gap-x-4 border-t border-line px-3 text-xs whitespace-nowrap text-ink-2">
        {epoch !== null && (
          <p>
            <Term id="epoch">{t('epoch')}</Term> <span className="tnum text-ink">{epoch}</span>
          </p>
        )}
        <p className="flex items-center gap-1.5">
          <Term id="zxid">{t('newest')}</Term>
          {newest === null ? <Unknown /> : <CopyId id={newest} what={common('zxid')} className="text-ink" />}
        </p>
        <p className="ml-auto flex items-center gap-1 text-ink-3 max-sm:hidden lg:max-xl:hidden">
          <Users aria-hidden size={11} />
          {t('legend')}
        </p>
      </footer>
    </section>
  );
}

function Drawing({ cluster, overview, newest }: EnsemblePictureProps & { readonly newest: string | null }) {
  const lagTextOf = useLagText();
  const { members, restart } = overview;
  const leaders = members.filter((one) => !isSharedAddress(one)).filter(({ role }) => role === 'leader');
  // With two leaders, the console cannot say who follows which.
  const head = leaders.length === 1 ? leaders[0] : undefined;
  const around = members.filter((member) => member !== head);
  const { hub, around: points } = layoutOf(around.length);
  const isCrowded = around.length > 5;
  const labels = shortNames(
    members.map(({ name }) => name),
    isCrowded ? 9 : 15,
  );
  const nodes = members.map((member, index) => ({
    member,
    label: labels[index]!,
    state: memberStateOf(member, overview),
    at: points[around.indexOf(member)] ?? hub,
    lag: lagTextOf(member, newest),
  }));
  const linked =
    head === undefined ? [] : nodes.filter(({ member, state }) => member !== head && state !== 'standalone');
  const stepOf = (name: string) =>
    restart?.done.includes(name) ? 'done' : restart?.isStepOpen && restart.member === name ? 'current' : null;
  return (
    <div className="relative grow">
      <div className="absolute inset-0 [container-type:size]">
        <svg aria-hidden className="absolute inset-0 size-full" fill="none">
          <DotGrid />
          {linked.map(({ member, state, at, lag }) => (
            <MemberLink
              key={member.name}
              from={hub}
              to={at}
              state={state}
              isBehind={lag?.isBehind ?? false}
              zxid={member.zxid}
            />
          ))}
        </svg>
        {head === undefined && <EmptyHub at={hub} states={nodes.map(({ state }) => state)} />}
        {linked.map(
          ({ member, at, lag }) =>
            lag !== null &&
            (lag.isBehind || !isCrowded) && (
              <span
                key={member.name}
                aria-hidden
                style={placedAt({
                  x: hub.x + (at.x - hub.x) * 0.54,
                  y: hub.y + (at.y - hub.y) * 0.54,
                })}
                className={cx(
                  'tnum absolute top-0 left-0 rounded-full px-1.5 text-xs whitespace-nowrap',
                  lag.isBehind
                    ? 'z-10 bg-warn-soft font-medium text-warn-text ring-1 ring-warn'
                    : cx('bg-surface text-ink-3', around.length > 2 && '@max-[460px]:hidden'),
                )}
              >
                {lag.short}
              </span>
            ),
        )}
        {nodes.map(({ member, label, state, at }) => (
          <MemberNode
            key={member.name}
            cluster={cluster}
            member={member}
            label={label}
            state={state}
            at={at}
            isHub={member === head}
            isCrowded={isCrowded}
            step={stepOf(member.name)}
          />
        ))}
      </div>
    </div>
  );
}

/** Says why no member is in the leader's place. It claims that there is no leader only if a member says so. */
function EmptyHub({ at, states }: { readonly at: Point; readonly states: readonly MemberState[] }) {
  const t = useTranslations('overview.picture');
  const isElecting = states.includes('looking') && !states.some(isServing);
  return (
    <p
      style={placedAt(at)}
      className={cx(
        'absolute top-0 left-0 flex size-22 items-center justify-center rounded-full border-[1.5px] border-dashed p-2 text-center text-xs font-medium',
        isElecting ? 'border-warn bg-warn-soft text-warn-text' : 'border-line-strong text-ink-3',
      )}
    >
      {t(isElecting ? 'electing' : 'leaderUnknown')}
    </p>
  );
}

function DotGrid() {
  const id = useId();
  return (
    <>
      <pattern id={id} x="50%" width={16} height={16} patternUnits="userSpaceOnUse">
        <circle cx={8} cy={8} r={1} className="fill-line" />
      </pattern>
      <rect width="100%" height="100%" fill={`url(#${id})`} />
    </>
  );
}
