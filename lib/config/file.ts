import { parseDocument } from 'yaml';
import { noBreakSpaceLine, tabIndentLine } from '@/lib/base/hidden-spaces';
import { keepCheckValuesAsWritten } from './check-values';
import { ConfigError, type ConfigFault, issueFaults } from './faults';
import { configFile, type ConfigFile } from './file-schema';

/** Parses the text of a configuration file; YAML contains JSON, so one parser reads both. Throws `ConfigError`. */
export function parseConfigFile(source: string, text: string): ConfigFile {
  // YAML's parser does not know the line ends of old Macs.
  const document = parseDocument(text.replaceAll(/\r\n?/g, '\n'), { prettyErrors: true, uniqueKeys: true });
  if (document.errors.length > 0) {
    const hidden = [
      ['a no-break space is where a blank belongs', noBreakSpaceLine(text)],
      ['a tab indents it, and YAML needs blanks there', tabIndentLine(text)],
    ] as const;
    const [found] = hidden.filter(([, line]) => line !== null);
    if (found !== undefined)
      throw new ConfigError([{ source, field: '', message: `line ${found[1]}: ${found[0]}` }]);
    throw new ConfigError(
      document.errors.map((error) => ({ source, field: '', message: error.message.split('\n')[0] ?? '' })),
    );
  }
  keepCheckValuesAsWritten(document);
  const result = configFile.safeParse(document.toJS() ?? {}, { reportInput: true });
  if (result.success) return result.data;
  throw new ConfigError(
    result.error.issues.flatMap((issue): ConfigFault[] =>
      issue.code === 'invalid_union' ? unionFaults(source, issue) : issueFaults(source, issue),
    ),
  );
}

/** `tls: true` or a group of fields: the faults of the alternative that came nearest are the useful ones. */
function unionFaults(
  source: string,
  issue: Extract<Parameters<typeof issueFaults>[1], { code: 'invalid_union' }>,
) {
  // The schema has a sentence of its own.
  if (issue.message.startsWith('must ')) return issueFaults(source, issue);
  const alternatives = issue.errors.map((issues) =>
    issues.flatMap((inner) => issueFaults(source, { ...inner, path: [...issue.path, ...inner.path] })),
  );
  // No alternative has the `type` that the entry names.
  return alternatives.at(-1) ?? issueFaults(source, issue);
}
