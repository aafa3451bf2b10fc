import { closeSync, fstatSync, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';

const pageBytes = 4_096;
const zeros = Buffer.alloc(pageBytes);

/**
 * Copies a transaction log while a server appends to it. The server fills preallocated zeros, so a copy from front to back could get zeros
 * and then later entries, which looks like damage. From back to front, it gets everything before the last byte that it saw.
 * The copy keeps one page of the zeros.
 */
export function copyLog(from: string, to: string): void {
  const source = openSync(from, 'r');
  try {
    const target = openSync(to, 'w', 0o600);
    try {
      copyPages(source, target);
    } finally {
      closeSync(target);
    }
  } finally {
    closeSync(source);
  }
}

function copyPages(source: number, target: number): void {
  const { size } = fstatSync(source);
  const page = Buffer.alloc(pageBytes);
  let end = 0;
  for (let at = Math.floor(size / pageBytes) * pageBytes; at >= 0; at -= pageBytes) {
    const length = readSync(source, page, 0, pageBytes, at);
    if (page.compare(zeros, 0, length, 0, length) === 0) continue;
    end ||= at + length;
    for (let done = 0; done < length;) done += writeSync(target, page, done, length - done, at + done);
  }
  ftruncateSync(target, Math.max(end, Math.min(size, end + pageBytes)));
}
