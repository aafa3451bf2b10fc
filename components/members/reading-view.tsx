'use client';

import { ReadingNotes } from '@/components/ui/reading-notes';
import type { MembersView } from '@/lib/api/members';
import { BalancePanel } from './balance-panel';
import { DigestPanel } from './digest-panel';
import { DriftPanel } from './drift-panel';
import { FindingList } from './finding-list';
import { PacePanel } from './pace-panel';
import type { useMembersUrlState } from './use-members-url-state';

/** Shows the members' reports, most important first. */
export function ReadingView(props: {
  readonly cluster: string;
  readonly reading: MembersView;
  readonly url: ReturnType<typeof useMembersUrlState>;
}) {
  const { cluster, reading, url } = props;
  return (
    <>
      <ReadingNotes sources={reading.sources} />
      <div className="grid items-start gap-3 lg:grid-cols-2">
        <DigestPanel digests={reading.digests} />
        <FindingList
          findings={reading.findings}
          unjudged={reading.unjudged}
          members={reading.members.length}
        />
      </div>
      <PacePanel pace={reading.pace} />
      <BalancePanel cluster={cluster} balance={reading.balance} />
      <DriftPanel members={reading.members} rows={reading.drift} url={url} />
    </>
  );
}
