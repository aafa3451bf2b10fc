import type { z } from 'zod';
import { encodingErrorIn } from '@/lib/base/file-text';
import { type ConfigIssue, configIssuesOf } from './errors';

/** Collects configuration errors, so that all of them are reported at once. */
export class ConfigIssueCollector {
  readonly faults: ConfigIssue[] = [];
  private readonly missing = new WeakMap<ConfigIssue, string | null>();

  /** Records that a file is absent, empty or unreadable. `file` is null for a variable. */
  addMissing(issue: ConfigIssue, file: string | null): void {
    this.faults.push(issue);
    this.missing.set(issue, file);
  }

  addAll(other: ConfigIssueCollector): void {
    for (const issue of other.faults) {
      if (other.missing.has(issue)) this.addMissing(issue, other.missingFileOf(issue));
      else this.faults.push(issue);
    }
  }

  missingFileOf(issue: ConfigIssue): string | null {
    return this.missing.get(issue) ?? null;
  }

  get hasOnlyMissing(): boolean {
    return this.faults.every((issue) => this.missing.has(issue));
  }

  /** Validates the first source that has a value. Returns undefined if none has one, or if it is invalid. */
  pick<Schema extends z.ZodType>(
    schema: Schema,
    sources: readonly (readonly [string, unknown])[],
  ): z.output<Schema> | undefined {
    const found = sources.find(([, value]) => value !== undefined && value !== '');
    if (found === undefined) return undefined;
    const result = schema.safeParse(found[1], { reportInput: true });
    if (result.success) return result.data;
    this.faults.push(...result.error.issues.flatMap((issue) => configIssuesOf(found[0], issue)));
    return undefined;
  }

  /** Returns the result of `read`. If it throws, records `file` as missing or invalid, and returns null. */
  attempt(source: string, field: string, file: string, read: () => string): string | null {
    try {
      return read();
    } catch (error) {
      const invalid = encodingErrorIn(error);
      if (invalid !== null) {
        this.faults.push({ source, field, message: `${file}, ${invalid.message}` });
        return null;
      }
      const { code, message, path } = error as NodeJS.ErrnoException;
      const text = `${path ?? file} cannot be read (${code ?? message})`;
      this.addMissing({ source, field, message: text }, file);
      return null;
    }
  }
}
