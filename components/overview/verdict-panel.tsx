'use client';

import { ShieldAlert, ShieldCheck, ShieldX } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { Term } from '@/components/terms/term';
import { CopyId, Since, Unknown } from '@/components/ui/values';
import type { OverviewResponse } from '@/lib/api/overview';
import { ProblemButtons, ProblemDescription } from './problem-description';
import {
  epochOf,
  newestZxid,
  ensembleStatusOf,
  type EnsembleStatus,
  type EnsembleStatusKind,
} from './verdict';

const styles = {
  calm: { icon: ShieldCheck, box: 'border-line bg-surface', mark: 'text-accent-text' },
  warn: { icon: ShieldAlert, box: 'border-warn bg-warn-soft', mark: 'text-warn-text' },
  danger: { icon: ShieldX, box: 'border-danger bg-danger-soft', mark: 'text-danger-text' },
} as const;

const calm: ReadonlySet<EnsembleStatusKind> = new Set(['safe', 'standaloneUp', 'reading']);

export interface VerdictPanelProps {
  readonly cluster: string;
  readonly overview: OverviewResponse;
}

/** The health summary: the worst problem if there is one, how many failures the ensemble tolerates, and key facts. */
export function VerdictPanel({ cluster, overview }: VerdictPanelProps) {
  const t = useTranslations('overview.verdict');
  const facts = useTranslations('overview.facts');
  const [problem] = overview.problems;
  const status = ensembleStatusOf(overview);
  const { kind } = status;
  const tone = problem === undefined ? (calm.has(kind) ? 'calm' : 'warn') : problem.tone;
  const { icon: Icon, box, mark } = styles[tone === 'note' ? 'calm' : tone];
  const counts = { down: status.voters - status.votersUp, canLose: status.canLose ?? 0 };
  // If the jump host fails, the members behind it may still be healthy.
  const isTunnelDown = problem?.kind === 'tunnel';
  const showsDetail = !isTunnelDown && kind !== 'stopped' && kind !== 'reading';
  // Next to a problem, omit the note that this is the only server.
  const detail = problem !== undefined && kind === 'standaloneUp' ? kind : (`${kind}Detail` as const);
  return (
    <section
      aria-label={t('label')}
      data-problem={problem?.kind}
      className={cx('flex flex-wrap items-center gap-x-8 gap-y-3 rounded-base border px-4 py-3', box)}
    >
      <div className="flex min-w-64 grow basis-96 items-start gap-3" role="status">
        <Icon aria-hidden size={28} strokeWidth={1.75} className={cx('mt-0.5 shrink-0', mark)} />
        <div className="min-w-0">
          {problem === undefined ? (
            <p className="text-md font-semibold">{t(kind, counts)}</p>
          ) : (
            <ProblemDescription cluster={cluster} problem={problem} isFirst />
          )}
          {(problem === undefined || showsDetail) && <p className="text-ink-2">{t(detail, counts)}</p>}
        </div>
      </div>
      {problem !== undefined && (
        <ProblemButtons cluster={cluster} problem={problem} silences={overview.silences} />
      )}
      {!isTunnelDown && (
        <dl className="flex flex-wrap gap-x-8 gap-y-2">
          {overview.quorum.mode === 'ensemble' ? (
            <EnsembleFacts status={status} overview={overview} />
          ) : (
            overview.members.length === 1 && <ServerFacts overview={overview} />
          )}
          <Fact name={<Term id="zxid">{facts('newest')}</Term>}>
            <NewestZxid overview={overview} />
          </Fact>
        </dl>
      )}
    </section>
  );
}

function NewestZxid({ overview }: { readonly overview: OverviewResponse }) {
  const common = useTranslations('common');
  const newest = newestZxid(overview.members.map(({ zxid }) => zxid));
  return newest === null ? <Unknown /> : <CopyId id={newest} what={common('zxid')} />;
}

function EnsembleFacts({
  status,
  overview,
}: {
  readonly status: EnsembleStatus;
  readonly overview: OverviewResponse;
}) {
  const t = useTranslations('overview.facts');
  const { observers, observersUp } = overview.quorum;
  const { leader, zxid, voters, votersUp, canLose } = status;
  return (
    <>
      <Fact name={<Term id="leader">{t('leader')}</Term>}>
        {leader === null ? t('none') : <span className="font-mono text-xs">{leader}</span>}
      </Fact>
      <Fact name={<Term id="epoch">{t('epoch')}</Term>}>{epochOf(zxid) ?? <Unknown />}</Fact>
      <Fact name={<Term id="quorum">{t('votersUp')}</Term>}>
        {t('ofVoters', { up: String(votersUp), voters: String(voters) })}
      </Fact>
      {observers !== null && observers > 0 && (
        <Fact name={<Term id="observer">{t('observersUp')}</Term>}>
          {t('ofVoters', { up: String(observersUp ?? 0), voters: String(observers) })}
        </Fact>
      )}
      <Fact name={t('canLose')}>{canLose ?? <Unknown />}</Fact>
    </>
  );
}

function ServerFacts({ overview }: { readonly overview: OverviewResponse }) {
  const t = useTranslations('overview.facts');
  const [server] = overview.members;
  if (server === undefined) return null;
  return (
    <>
      <Fact name={t('server')}>
        <span className="font-mono text-xs">{server.name}</span>
      </Fact>
      <Fact name={server.up ? t('upSince') : t('downSince')}>
        <Since at={server.since} />
      </Fact>
    </>
  );
}

function Fact({ name, children }: { readonly name: ReactNode; readonly children: ReactNode }) {
  return (
    <div>
      <dt className="text-xs text-ink-2">{name}</dt>
      <dd className="tnum flex h-5 items-center font-medium">{children}</dd>
    </div>
  );
}
