import { memberName, type Member } from '@/lib/base/connection-string';
import { replyKind } from '@/lib/services/core/command-output/refusals';
import { parseMntr, parseSrvr } from '@/lib/services/core/command-output/state';
import { advanceMemberRow, firstRow, memberView } from '@/lib/services/core/probes/readings/member-row';
import { listFromConf, reportsList } from '@/lib/services/core/probes/membership/own-list';
import { quorumView } from '@/lib/services/core/probes/quorum/quorum';
import {
  fromMonitor,
  fromSrvr,
  readingOf,
  roleOf,
  type ProbeReading,
} from '@/lib/services/core/probes/readings/reading';
import { factsFromConf } from '@/lib/services/ensemble/members/member-facts';
import type { EnsembleSnapshot } from '@/lib/services/ensemble/restarts/readiness';
import type { RollingPorts } from '@/lib/services/ensemble/restarts/rolling';
import { askFourLetterWord } from '../ask';

/** Reads members for zkRolling. It needs only `srvr`, and uses `mntr` and `conf` if the members allow them. */

const timeoutMs = 2_000;

const send = ({ host, port }: Member, word: string): Promise<string> =>
  askFourLetterWord(host, port, word, timeoutMs);

async function probe(member: Member): Promise<ProbeReading> {
  const at = Date.now();
  const [srvr, mntr] = await Promise.allSettled([send(member, 'srvr'), send(member, 'mntr')]);
  const time = { at, probeMs: Date.now() - at };
  const common = { source: 'srvr', fault: null, blindSpots: [] } as const;
  if (srvr.status === 'rejected') {
    const silence = (srvr.reason as NodeJS.ErrnoException).code === 'ECONNREFUSED' ? 'refused' : 'hangs';
    return readingOf(time, { ...common, up: false, role: 'down', silence });
  }
  const lines = parseSrvr(srvr.value);
  const values = parseMntr(mntr.status === 'fulfilled' ? mntr.value : '');
  const measured = values.has('server_state') ? fromMonitor(values) : fromSrvr(lines);
  return readingOf(time, { ...common, up: true, role: roleOf(lines.mode), zxid: lines.zxid }, measured);
}

export async function readEnsemble(members: readonly Member[]): Promise<EnsembleSnapshot> {
  const probed = await Promise.all(
    members.map(async (member) => {
      const reading = await probe(member);
      const conf = reportsList(reading) ? await send(member, 'conf').catch(() => '') : '';
      return {
        member,
        reading,
        list: listFromConf(conf, reading.at),
        row: advanceMemberRow(firstRow(memberName(member), reading.at), reading).row,
      };
    }),
  );
  const now = Date.now();
  return {
    readings: new Map(probed.map(({ row, reading }) => [row.name, reading])),
    members: probed.map(({ row }) => memberView(row, now, { serverId: null, lag: null })),
    quorum: quorumView(probed, null),
    config: null,
    newestTerm: null,
    now,
  };
}

export async function readSettings(member: Member): ReturnType<RollingPorts['settings']> {
  const text = await send(member, 'conf').catch(() => null);
  if (text === null || replyKind(text) === 'notServing') return undefined;
  return replyKind(text) === 'answer' ? Object.fromEntries(factsFromConf(text).settings) : null;
}
