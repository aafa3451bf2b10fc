import { randomBytes } from 'node:crypto';
import { historyDefaults } from '@/lib/api/recorder';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { HistoryWriter } from '@/lib/data/history/writer';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { firstSession, scaled, type Age } from './rows';

/** Writes a recorder's history up to its age limit, with a block for each minute. */

const changesPerMinute = 20;
/** A chapter needs 64 blocks. */
const minutesMin = 70;

export function nodeOf(path: string) {
  const data = randomBytes(100);
  const stat = {
    czxid: 1n,
    mzxid: 1n,
    pzxid: 1n,
    ctime: 0n,
    mtime: 0n,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0n,
    dataLength: data.length,
    numChildren: 0,
    isReadable: true,
  };
  return { path, stat, data, acl: openAcl, readable: true };
}

export function fillHistory(folder: string, age: Age): void {
  const minutes = Math.max(minutesMin, scaled(age, (historyDefaults.days * dayMs) / minuteMs));
  let atMs = age.now - minutes * minuteMs;
  let zxid = 1n << 32n;
  const writer = new HistoryWriter(folder, historyDefaults, () => atMs);
  for (let minute = 0; minute < minutes; minute += 1) {
    const session = firstSession + BigInt(minute);
    writer.note({
      kind: 'session',
      key: formatSessionId(session),
      fromMs: atMs,
      toMs: atMs + minuteMs,
      detail: null,
    });
    for (let number = 0; number < changesPerMinute; number += 1) {
      const path = number === 0 ? '/hot' : `/app/service-${minute % 97}/key-${number}`;
      zxid += 1n;
      atMs += minuteMs / changesPerMinute;
      writer.add({
        kind: 'set',
        path,
        atMs,
        zxid,
        session,
        sinceMs: null,
        before: nodeOf(path),
        after: nodeOf(path),
      });
    }
    // It packs the changes into a block, as a busy minute would.
    writer.beginTentative();
    writer.flush(zxid);
    if (minute % 60 === 0) writer.maintain();
  }
  writer.close();
}
