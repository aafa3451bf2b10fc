import { ApiError, isApiError, type ApiErrorCode } from '@/lib/api/errors';
import { BackupError } from '@/lib/data/backup/error';

/** The messages between the console and a parser process. Each request has one reply. */

export type ParserRequest =
  /** `shared` is left out if the process has it from the task's last request. */
  | {
      readonly task: string;
      readonly shared?: { readonly value: unknown };
      readonly inputs: readonly unknown[];
    }
  | { readonly stream: string; readonly input: unknown }
  | { readonly next: true };

export type ParserReply =
  /** For a task, the results of the first inputs. For a stream, its next part, or none at its end. */
  | { readonly results: readonly unknown[] }
  | { readonly error: SentError }
  /** Completes the sentence "Parsing it …". */
  | { readonly exceeded: string };

interface SentError {
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
  readonly code?: string | undefined;
  readonly line?: number | undefined;
  readonly details?: Readonly<Record<string, unknown>>;
}

/** The channel drops the class and the own fields of an error. */
export function sentError(error: unknown): SentError {
  if (isApiError(error))
    return { name: error.name, message: error.message, code: error.code, details: error.details };
  if (error instanceof BackupError) return { name: error.name, message: error.message, line: error.line };
  const { name = 'Error', message = String(error), stack, code } = (error ?? {}) as Partial<SentError>;
  return { name, message, stack, code };
}

export function receivedError({ name, message, stack, code, line, details }: SentError): Error {
  if (name === 'ApiError') return new ApiError(code as ApiErrorCode, message, details);
  if (name === 'BackupError') return new BackupError(message, line);
  return Object.assign(new Error(message), { stack, code });
}

const bytesPerValue = 48;

/** Estimates the bytes that a message takes in memory. Buffers are outside of the heap, so a caller can leave them out. */
export function sizeOf(value: unknown, countsBuffers: boolean): number {
  if (typeof value === 'string') return bytesPerValue + value.length;
  if (typeof value !== 'object' || value === null) return bytesPerValue;
  if (value instanceof Uint8Array) return bytesPerValue + (countsBuffers ? value.byteLength : 0);
  const parts: Iterable<unknown> =
    Array.isArray(value) || value instanceof Map ? value : Object.values(value);
  let size = bytesPerValue;
  for (const part of parts) size += sizeOf(part, countsBuffers);
  return size;
}
