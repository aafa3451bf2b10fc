import 'server-only';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { protoFileBytesMax, protoFilesMax } from '@/lib/api/limits';
import type { ProtobufSettings } from '@/lib/config/protobuf-schema';
import type { ProtoFileError } from '@/lib/data/protobuf/file-error';
import type { ProtoFile } from '@/lib/data/protobuf/read-file';

/** Reads the configured files. A folder is searched recursively for `.proto` files. */
export function configuredFiles({ files }: ProtobufSettings, faults: ProtoFileError[]): ProtoFile[] {
  const found: ProtoFile[] = [];
  const add = (name: string, file: string): void => {
    try {
      if (found.length >= protoFilesMax) throw new Error(`only ${protoFilesMax} files are read`);
      const { size } = statSync(file);
      if (size > protoFileBytesMax)
        throw new Error(`it has ${size} bytes; the limit is ${protoFileBytesMax}`);
      found.push({ name, bytes: readFileSync(file) });
    } catch (error) {
      const reason = (error as NodeJS.ErrnoException).code ?? (error as Error).message;
      faults.push({ file: name, line: null, reason: `cannot be read (${reason})` });
    }
  };
  for (const { name, path: file } of files) {
    if (!statSync(file, { throwIfNoEntry: false })?.isDirectory()) {
      add(name, file);
      continue;
    }
    const inside = readdirSync(file, { recursive: true, encoding: 'utf8' })
      .filter((one) => one.endsWith('.proto'))
      .sort();
    for (const one of inside.slice(0, protoFilesMax + 1)) add(path.join(name, one), path.join(file, one));
  }
  return found;
}
