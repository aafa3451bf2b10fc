'use client';

import { Badge } from '@/components/ui/badge';
import { useDisplay } from '@/components/ui/display';
import { useMemberList } from '@/components/ui/member-names';
import { formatList } from '@/lib/base/format';
import { advisories as en } from '@/lib/i18n/en/advisories';
import { advisories as zhCN } from '@/lib/i18n/zh-CN/advisories';
import type { Assessment, CveStatus } from './assess';
import { cves } from './table';

/** These texts load with this component, because most pages and ensembles never show them. */
const useTexts = () => (useDisplay().locale === 'zh-CN' ? zhCN : en);

const sectionClass = 'border-t border-line px-3 py-2';

export function AdvisoryList(props: { readonly assessment: Assessment; readonly memberCount: number }) {
  const { assessment, memberCount } = props;
  const texts = useTexts();
  const open = assessment.cves.filter(({ verdict }) => verdict !== 'ruledOut');
  const ruledOut = assessment.cves.filter(({ verdict }) => verdict === 'ruledOut');
  const list = (statuses: readonly CveStatus[]) => (
    <ul className="flex flex-col gap-2">
      {statuses.map((status) => (
        <Cve key={status.id} status={status} memberCount={memberCount} />
      ))}
    </ul>
  );
  return (
    <>
      {open.length > 0 && <div className={sectionClass}>{list(open)}</div>}
      {ruledOut.length > 0 && (
        <details className={sectionClass}>
          <summary className="w-fit cursor-pointer text-ink-2">
            {texts.ruledOut} <span className="tnum">({ruledOut.length})</span>
          </summary>
          <div className="mt-2">{list(ruledOut)}</div>
        </details>
      )}
      {assessment.traps.length > 0 && (
        <div className={sectionClass}>
          <h2 className="text-sm">{texts.beforeUpgrade}</h2>
          <ul className="mt-1 flex list-disc flex-col gap-1 pl-4">
            {assessment.traps.map((id) => (
              <li key={id}>{texts.traps[id]}</li>
            ))}
          </ul>
        </div>
      )}
      {open.length > 0 && <p className={`${sectionClass} text-xs text-ink-2`}>{texts.limits}</p>}
    </>
  );
}

function Cve({ status, memberCount }: { readonly status: CveStatus; readonly memberCount: number }) {
  const listOf = useMemberList();
  const { locale } = useDisplay();
  const texts = useTexts();
  const { id, verdict, findings } = status;
  return (
    <li className="flex flex-col gap-x-3 sm:flex-row">
      <div className="flex shrink-0 items-center gap-2 self-start sm:w-56 sm:justify-between">
        <a
          className="link font-mono text-xs"
          href={`https://www.cve.org/CVERecord?id=${id}`}
          target="_blank"
          rel="noreferrer"
        >
          {id}
        </a>{' '}
        <Badge tone={verdict === 'applies' ? 'warn' : 'neutral'}>{texts.verdicts[verdict]}</Badge>
      </div>
      <div className="min-w-0">
        <p>
          {texts.cves[id]}{' '}
          <span className="text-xs whitespace-nowrap text-ink-2">
            {texts.fixedIn} {formatList(cves[id].fixedIn, locale)}
          </span>
        </p>
        {findings.map(({ verdict: own, reason, settings, members }) => (
          <p key={members.join()} className="text-xs text-ink-2">
            {members.length < memberCount && `${listOf(members)} · `}
            {findings.length > 1 && `${texts.verdicts[own]} · `}
            {texts.reasons[reason]} {settings && <code className="font-mono">{settings.join(', ')}</code>}
          </p>
        ))}
      </div>
    </li>
  );
}
