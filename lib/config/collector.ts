import type { z } from 'zod';
import { type ConfigIssue, configIssuesOf } from './errors';

/** Collects configuration errors, so that all of them are reported at once. */
export class ConfigIssueCollector {
  readonly faults: ConfigIssue[] = [];
  private readonly missing = new WeakSet<ConfigIssue>();

  /** Records that a file or a variable is absent, empty or unreadable. */
  addMissing(issue: ConfigIssue): void {
    this.faults.push(issue);
    this.missing.add(issue);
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

  /** Returns the result of `read`. If it throws, records an error and returns null. */
  attempt(source: string, field: string, read: () => string): string | null {
    try {
      return read();
    } catch (error) {
      const { code, message, path } = error as NodeJS.ErrnoException;
      this.addMissing({
        source,
        field,
        message: `${path === undefined ? '' : `${path} `}cannot be read (${code ?? message})`,
      });
      return null;
    }
  }
}
