'use client';

import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { isSharedAddress } from '@/lib/api/blind-spots';
import type { OverviewResponse } from '@/lib/api/overview';
import { referenceZxid } from '../lag';
import { useLagText } from '../member-lag';
import { isServing, memberStateOf, type MemberState } from '../member-state';
import { layoutOf, picturedMax, type Point } from './layout';
import { MemberLink } from './member-link';
import { MemberNode, placedAt } from './member-node';

export interface EnsemblePictureProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
}

/** About the height of the table beside it. */
const heightOf = (members: number): string =>
  members <= 3 ? 'min-h-36' : members === 4 ? 'min-h-40' : members === 5 ? 'min-h-48' : 'min-h-64';

/** The ensemble, live: the leader in the middle, and the other members around it. Hidden for one member, and for too many. */
export function EnsemblePicture({ cluster, overview }: EnsemblePictureProps) {
  const t = useTranslations('overview.picture');
  const { members } = overview;
  if (members.length < 2 || members.length > picturedMax || members.every(isSharedAddress)) return null;
  const newest = referenceZxid(overview);
  return (
    <section
      aria-label={t('label')}
      className={cx(
        'flex shrink-0 flex-col border-line max-lg:border-b lg:w-60 lg:border-r',
        heightOf(members.length),
      )}
    >
      <Drawing cluster={cluster} overview={overview} newest={newest} />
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
  const nodes = members.map((member) => ({
    member,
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
            lag?.isBehind === true && (
              <span
                key={member.name}
                aria-hidden
                style={placedAt({
                  x: hub.x + (at.x - hub.x) * 0.54,
                  y: hub.y + (at.y - hub.y) * 0.54,
                })}
                className="tnum absolute top-0 left-0 z-10 rounded-full bg-warn-soft px-1.5 text-xs font-medium whitespace-nowrap text-warn-text ring-1 ring-warn"
              >
                {lag.short}
              </span>
            ),
        )}
        {nodes.map(({ member, state, at }) => (
          <MemberNode
            key={member.name}
            cluster={cluster}
            member={member}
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
        'absolute top-0 left-0 flex w-20 items-center justify-center rounded-full border-[1.5px] border-dashed px-2 py-0.5 text-center text-xs font-medium',
        isElecting ? 'border-warn bg-warn-soft text-warn-text' : 'border-line-strong text-ink-3',
      )}
    >
      {t(isElecting ? 'electing' : 'leaderUnknown')}
    </p>
  );
}
