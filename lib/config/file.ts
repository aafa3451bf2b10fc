import { parseDocument } from 'yaml';
import { noBreakSpaceLine, tabIndentLine } from '@/lib/base/hidden-spaces';
import { markdownFenceFault } from '@/lib/base/markdown-fence';
import { keepCheckValuesAsWritten } from './check-values';
import { ConfigError, type ConfigIssue, configIssuesOf } from './errors';
import { configFile, type ConfigFile } from './file-schema';
import { withoutQuotes } from './quoted-values';

/** Parses a configuration file as YAML, which includes JSON. Throws `ConfigError`. */
export function parseConfigFile(source: string, text: string): ConfigFile {
  try {
    return parseContent(source, text);
  } catch (error) {
    const fence = error instanceof ConfigError ? markdownFenceFault(text) : null;
    if (fence === null) throw error;
    throw new ConfigError([{ source, field: '', message: `line ${fence.line}: ${fence.reason}` }]);
  }
}

function parseContent(source: string, text: string): ConfigFile {
  // The YAML parser does not accept a lone CR as a line ending.
  const document = parseDocument(text.replaceAll(/\r\n?/g, '\n'), { prettyErrors: true, uniqueKeys: true });
  if (document.errors.length > 0) {
    const hidden = [
      ['a no-break space is used instead of a normal space', noBreakSpaceLine(text)],
      ['a tab is used for indentation, but YAML needs spaces', tabIndentLine(text)],
    ] as const;
    const [found] = hidden.filter(([, line]) => line !== null);
    if (found !== undefined)
      throw new ConfigError([{ source, field: '', message: `line ${found[1]}: ${found[0]}` }]);
    throw new ConfigError(
      document.errors.map((error) => ({ source, field: '', message: error.message.split('\n')[0] ?? '' })),
    );
  }
  keepCheckValuesAsWritten(document);
  const result = configFile.safeParse(withoutQuotes(document.toJS() ?? {}, [configFile]), {
    reportInput: true,
  });
  if (result.success) return result.data;
  throw new ConfigError(
    result.error.issues.flatMap((issue): ConfigIssue[] =>
      issue.code === 'invalid_union' ? unionIssues(source, issue) : configIssuesOf(source, issue),
    ),
  );
}

/** Reports the errors of a union's last alternative, which is the group of fields in a union such as `tls`. */
function unionIssues(
  source: string,
  issue: Extract<Parameters<typeof configIssuesOf>[1], { code: 'invalid_union' }>,
) {
  // The schema has a custom message.
  if (issue.message.startsWith('must ')) return configIssuesOf(source, issue);
  const alternatives = issue.errors.map((issues) =>
    issues.flatMap((inner) => configIssuesOf(source, { ...inner, path: [...issue.path, ...inner.path] })),
  );
  // There are no alternatives if the entry's `type` is unknown.
  return alternatives.at(-1) ?? configIssuesOf(source, issue);
}
