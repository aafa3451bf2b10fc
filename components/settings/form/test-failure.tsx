'use client';

import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import type { ConnectionTestResponse } from '@/lib/api/managed-clusters';
import { inLanguage } from '@/lib/base/localized-text';
import { causeOf, isUsable, summaryOf } from './test-outcome';
import { TestResult, TestSummary } from './test-result';

interface TestFailureProps {
  readonly result: ConnectionTestResponse;
  /** The button that saves in spite of it. */
  readonly children: ReactNode;
}

/** Gives the main cause of a failed test and the next step. All steps of all members are shown on demand. */
export function TestFailure({ result, children }: TestFailureProps) {
  const t = useTranslations('settings.test');
  const locale = useLocale();
  const [showsDetails, setShowsDetails] = useState(false);
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => void element.current?.scrollIntoView({ block: 'nearest' }), [result]);
  const cause = summaryOf(result) === 'mismatch' ? undefined : causeOf(result);
  const message = cause?.steps[0]!.message ?? result.warnings[0];
  const isOfSome = cause !== undefined && cause.members.length < result.members.length;
  return (
    <>
      <div
        ref={element}
        className={cx(
          'flex flex-col gap-2 border-t border-line p-3',
          result.members.some(isUsable) ? 'bg-warn-soft' : 'bg-danger-soft',
        )}
      >
        <div role="alert">
          <TestSummary result={result} />
          <p className="mt-0.5 wrap-anywhere">
            {isOfSome && <span className="mr-1 font-mono text-xs">{cause.members.join(', ')} </span>}
            {message && inLanguage(message, locale)}
          </p>
        </div>
        <div className="flex flex-wrap items-center gap-3">
          {children}
          <button
            type="button"
            aria-expanded={showsDetails}
            onClick={() => setShowsDetails(!showsDetails)}
            className="link min-h-7"
          >
            {t(showsDetails ? 'hideDetails' : 'showDetails')}
          </button>
        </div>
      </div>
      {showsDetails && <TestResult result={result} />}
    </>
  );
}
