import 'server-only';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { SampleRole, SampleSourceResponse } from '@/lib/api/sample';
import { consoleHost } from '@/lib/config/host';

/** Returns a role's source, with imports as a user of Zoodeck's client package would write them. */
export async function sampleClientSource(role: SampleRole): Promise<SampleSourceResponse> {
  const file = `lib/launch/sample/roles/${role}.ts`;
  const text = await readFile(path.join(/* turbopackIgnore: true */ consoleHost().root, file), 'utf8');
  return { file, text: text.replaceAll("from '@/lib/", "from 'zoodeck/") };
}
