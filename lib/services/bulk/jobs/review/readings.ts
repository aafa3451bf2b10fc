import 'server-only';
import type { Advice } from '@/lib/api/advice';
import type { JobView } from '@/lib/api/jobs';
import type { MisreadValues } from '@/lib/api/text-writing';
import { JobGate } from '../lifecycle/job-gate';
import { jobs } from '../lifecycle/registry';
import type { JobRecord } from '../store/job-store';

/** Says what applications will read, where that is not what was typed. A reading is a part of a value, and is hidden with it. */

const detailedMax = 20;

export async function readingsOf(job: JobRecord): Promise<Pick<Advice, 'misread' | 'unknownFormats'>> {
  const gate = new JobGate(job);
  const withFields = async (found: JobView['misread']): Promise<MisreadValues | undefined> => {
    if (found === undefined) return undefined;
    const listed: MisreadValues['listed'] = [];
    for (const { path, seq } of found.listed) {
      const item = listed.length < detailedMax ? jobs().store.items.get(job.id, seq) : null;
      // An item loses its value when it has run.
      const isShown =
        item?.path === path &&
        Boolean(item.data?.length) &&
        (await gate.refusal({ ...item, args: { ...item.args, acl: undefined } })) === null;
      listed.push({ path, field: isShown ? item.args.misread : undefined });
    }
    return { count: found.count, listed };
  };
  return {
    misread: await withFields(job.facts.misread),
    unknownFormats: await withFields(job.facts.unknownFormats),
  };
}
