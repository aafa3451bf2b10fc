import { z } from 'zod';
import { messageName, protobufPath } from '@/lib/api/protobuf';
import { filePath } from './fields';

/** `protobuf:` in the configuration file, globally or per cluster: schema files, and message types by path. */

const messagesByPath = z.record(z.string(), messageName).superRefine((messages, context) => {
  for (const path of Object.keys(messages))
    for (const { message } of protobufPath.safeParse(path).error?.issues ?? [])
      context.addIssue({ code: 'custom', path: [path], message, input: path });
});

export const protobufEntry = z
  .strictObject({
    files: z.array(filePath).max(200).default([]),
    messages: messagesByPath.default({}),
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
