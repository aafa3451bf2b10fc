'use client';

import { useTranslations } from 'use-intl';
import { Link } from '@/components/ui/link';
import { useReadableText } from '@/components/ui/readable-path';
import type { CheckResult } from '@/lib/api/checks';
import { pagePaths } from '@/lib/queries/paths';

interface CheckResultSummaryProps {
  readonly cluster: string;
  readonly result: CheckResult;
  /** Shows fewer findings, and no links that would leave the form. */
  readonly isPreview?: boolean;
  /** The znode of the problem that links here. */
  readonly linkedZnode?: string | null;
}

const previewMax = 5;

/** Shows how many znodes fail the check, and lists the first ones. */
export function CheckResultSummary({
  cluster,
  result,
  isPreview = false,
  linkedZnode = null,
}: CheckResultSummaryProps) {
  const t = useTranslations('checks.result');
  const readableText = useReadableText();
  const { state, total, wrong, unread } = result;
  const findings = isPreview ? result.findings.slice(0, previewMax) : result.findings;
  const more = wrong + unread - findings.length;
  const mayBeAmongMore =
    linkedZnode !== null && more > 0 && !findings.some(({ path }) => path === linkedZnode);
  return (
    <>
      <p>{t(state, { total, wrong, unread })}</p>
      {findings.length > 0 && (
        <ul className="text-xs leading-6 wrap-anywhere text-ink-2">
          {findings.map(({ path, text }) => (
            <li
              key={path}
              aria-current={path === linkedZnode || undefined}
              className="aria-[current]:font-semibold"
            >
              {isPreview ? (
                readableText(text)
              ) : (
                <Link href={pagePaths.tree(cluster, path)} className="link inline-block">
                  {readableText(text)}
                </Link>
              )}
            </li>
          ))}
          {more > 0 && <li>{t('more', { count: more })}</li>}
          {mayBeAmongMore && (
            <li className="font-semibold">
              <Link href={pagePaths.tree(cluster, linkedZnode)} className="link inline-block">
                {readableText(t('open', { path: linkedZnode }))}
              </Link>
            </li>
          )}
        </ul>
      )}
    </>
  );
}
