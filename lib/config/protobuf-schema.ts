import { z } from 'zod';
import { messageName } from '@/lib/api/protobuf';
import { bySubtree, filePath } from './fields';

/** `protobuf:` in the configuration file, globally or per cluster: schema files, and message types by path. */

export const protobufEntry = z
  .strictObject({
    files: z.array(filePath).max(200).default([]),
    messages: bySubtree(messageName).default({}),
  })
  .optional();

export interface ProtobufSettings {
  /** Files or folders. `name` is the text in the configuration. */
  readonly files: readonly { readonly name: string; readonly path: string }[];
  readonly messages: readonly { readonly path: string; readonly message: string }[];
}

export function protobufSettingsOf(
  entries: readonly z.output<typeof protobufEntry>[],
  absolutePath: (name: string) => string,
): ProtobufSettings {
  const given = entries.filter((entry) => entry !== undefined);
  const names = new Set(given.flatMap(({ files }) => files));
  return {
    files: [...names].map((name) => ({ name, path: absolutePath(name) })),
    messages: given.flatMap(({ messages }) =>
      Object.entries(messages).map(([path, message]) => ({ path, message })),
    ),
  };
}
