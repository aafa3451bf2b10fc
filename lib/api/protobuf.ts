import { z } from 'zod';
import { base64, epochMs, subtreePath } from './common';
import { protoFileBytesMax, protoFilesMax } from './limits';

/**
 * GET /protobuf lists the schemas for protobuf values. POST adds files, PUT assigns a message type to a path, and
 * DELETE ?name= removes a file. These settings apply to all users, and do not change the cluster.
 */

export const messageName = z
  .string()
  .max(1_000)
  .regex(/^[A-Za-z_]\w*(\.[A-Za-z_]\w*)*$/, {
    error: 'must be the full name of a message such as shop.v1.Order',
  });

export const protobufFile = z.object({
  name: z.string(),
  messages: z.array(z.string()),
  /** Why the file, or a part of it, is not used. */
  faults: z.array(z.string()),
  /** Null for files that the configuration names. */
  added: z.object({ at: epochMs, by: z.string().nullable() }).nullable(),
});
export type ProtobufFile = z.infer<typeof protobufFile>;

export const protobufResponse = z.object({
  /** Changes whenever the files change. */
  revision: z.string(),
  files: z.array(protobufFile),
  paths: z.array(z.object({ path: z.string(), message: z.string(), isConfigured: z.boolean() })),
  /** A FileDescriptorSet of all valid files. */
  set: base64,
});
export type ProtobufResponse = z.infer<typeof protobufResponse>;

export const addProtobufFiles = z.strictObject({
  files: z
    .array(
      z.strictObject({
        name: z.string().min(1).max(300),
        data: base64.max(Math.ceil(protoFileBytesMax / 3) * 4),
      }),
    )
    .min(1)
    .max(protoFilesMax),
});
export type AddProtobufFiles = z.infer<typeof addProtobufFiles>;

export const removeProtobufFile = z.object({ name: z.string() });

/** A null `message` removes the assignment. */
export const setProtobufPath = z.strictObject({ path: subtreePath, message: messageName.nullable() });
export type SetProtobufPath = z.infer<typeof setProtobufPath>;

/** The message type that is assigned to a znode's path. It is part of the znode's response. */
export const protobufHint = z.object({
  message: z.string(),
  revision: z.string(),
  fault: z.string().nullable(),
});
export type ProtobufHint = z.infer<typeof protobufHint>;
