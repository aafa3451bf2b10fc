import { type Command, InvalidArgumentError, Option } from 'commander';
import { comparisonDefaults } from '@/lib/api/comparison-defaults';
import type { AclOptions } from '@/lib/api/job-requests';
import { escapeChoices, keyValueFormats } from '@/lib/api/text-choices';
import type { TextWriting } from '@/lib/api/text-writing';
import { encodingNamed, encodings, type Encoding } from '@/lib/base/encodings';
import { compareRules } from '@/lib/data/compare/rules';
import type { SideDeclarations } from '@/lib/data/compare/side-encodings';
import type { AuthParser, CommandShell } from './backup-commands';
import type { Credential } from './cluster-client';
import { compareContents, isPart } from './compare-contents';
import { ComparePlan } from './compare-plan';
import { withSide } from './compare-sources';
import { newAclOption } from './live-new-acls';
import { runCompare } from './run-compare';
import { zxidMax, zxidOf } from './zxid-option';

interface CompareShell extends CommandShell {
  /** Sets the exit code for a side that could be read only partially. */
  readonly markPartial: () => void;
}

interface CompareGiven extends TextWriting, Pick<AclOptions, 'newAcl'> {
  readonly at?: bigint;
  readonly auth: readonly Credential[];
  readonly encoding?: Encoding;
  readonly json?: boolean;
  readonly all?: boolean;
  readonly ignore: readonly string[];
  readonly substitute: readonly string[];
  readonly plan?: string;
  readonly new?: boolean;
  readonly keepAcls?: boolean;
  /** Undefined without --acls and --no-acls. */
  readonly acls?: boolean;
  readonly layout?: boolean;
  readonly valueEncoding?: readonly [Encoding, Encoding];
}

const collect = (text: string, before: readonly string[]): string[] => [...before, text];

function encodingOf(label: string): Encoding {
  const encoding = encodingNamed(label);
  if (encoding === null) throw new InvalidArgumentError(`Use one of ${encodings.join(', ')}.`);
  return encoding;
}

function valueEncodingsOf(text: string): [Encoding, Encoding] {
  const [left, right, ...more] = text.split(',').map(encodingOf);
  if (right === undefined || more.length > 0)
    throw new InvalidArgumentError('Name one for each side, as in gbk,utf-8.');
  return [left!, right];
}

const declaredAs = (encoding: Encoding): SideDeclarations => ({
  root: '/',
  declarations: [{ path: '/', encoding }],
});

export function addCompareCommand(zkData: Command, authOf: AuthParser, shell: CompareShell): void {
  const sideHelp =
    'host:port/path of a running cluster, a data folder, a backup or an export (- is standard input); FOLDER:/path and FILE:/path for a part';
  zkData
    .command('compare')
    .description(
      'list differences: all data and Stats for two whole members, otherwise only the contents of znodes',
    )
    .argument('<a>', sideHelp)
    .argument('<b>', 'the same')
    .option(
      '--ignore <pattern>',
      '/app/*/host, /app/**, or a field in a value: /app/x#$.server.host',
      collect,
      [],
    )
    .option(
      '--substitute <left=right>',
      "text to replace in all values (dev-db=prod-db) or in one field ('/db#$.pool: 5=20')",
      collect,
      [],
    )
    .addOption(
      new Option(
        '--escapes <when>',
        'whether substitutions get quotes and escapes; auto adds them unless they have their own',
      ).choices(escapeChoices),
    )
    .addOption(
      new Option('--key-value-format <format>', 'of values that could be Java properties or .env').choices(
        keyValueFormats,
      ),
    )
    .option(
      '--encoding <name>',
      'of a text file that is not UTF-8 and has no byte order mark, such as gbk',
      encodingOf,
    )
    .option(
      '--value-encoding <a,b>',
      'of the values on each side, such as gbk,utf-8; the default is utf-8',
      valueEncodingsOf,
    )
    .option('--all', 'ephemerals and /zookeeper too')
    .option('--acls', 'list and sync ACLs too')
    .option('--no-acls', 'only count ACLs that differ; the default, except for two whole members')
    .option('--layout', 'values that differ only in comments, layout or the order of keys too')
    .option('--at <zxid>', 'data folders as they were after this transaction', zxidOf)
    .option('--auth <scheme:auth>', 'for running servers; may be repeated', authOf, [])
    .option('--json', 'one JSON object per line')
    .option(
      '--plan <file>',
      'write a plan that syncs the second side with the first, to review and then run with zkData apply; - is standard output',
    )
    .option('--new', 'with --plan: only what the second side lacks')
    .option('--keep-acls', 'compare ACLs, but keep those of existing znodes')
    .addOption(newAclOption())
    .action((a: string, b: string, given: CompareGiven) =>
      withSide(a, (left, leftNamed) =>
        withSide(b, (right, rightNamed) => {
          const printError = (text: string): void => shell.printError(leftNamed(rightNamed(text)));
          return runCompareCommand(left, right, given, { ...shell, printError });
        }),
      ),
    );
}

async function runCompareCommand(
  a: string,
  b: string,
  given: CompareGiven,
  shell: CompareShell,
): Promise<void> {
  const { out, printError } = shell;
  const { all = comparisonDefaults.all, ignore, substitute, auth, json = false, at = zxidMax } = given;
  const common = { isJson: json, upTo: at, credentials: auth, printError };
  const { plan: file, new: isNewOnly = false, keepAcls: keepsAcls = false } = given;
  const hasAcls = given.acls ?? (keepsAcls || comparisonDefaults.includeAcls);
  const hasLayout = given.layout ?? comparisonDefaults.includeLayout;
  const hasOptions =
    all ||
    given.acls === false ||
    hasLayout ||
    given.valueEncoding !== undefined ||
    ignore.length + substitute.length > 0;
  if (![a, b].some(isPart) && !hasOptions && file === undefined) {
    if ((await runCompare([a, b], common, out)) > 0) shell.markFailed();
    return;
  }
  const [left, right] = given.valueEncoding?.map(declaredAs) ?? [];
  const rules = compareRules(ignore, substitute, { ...given, sides: left && right && { left, right } });
  const plan =
    file === undefined
      ? null
      : new ComparePlan(file, [a, b], {
          isNewOnly,
          includeAcls: hasAcls && !keepsAcls,
          newAcl: given.newAcl,
          rules,
          auth,
          warn: printError,
        });
  const options = {
    ...common,
    encoding: given.encoding,
    hasAll: all,
    hasAcls,
    hasLayout,
    rules,
    ...(plan && { onDifference: plan.add.bind(plan), onPair: plan.notePair.bind(plan) }),
  };
  const messages = plan?.file.messages(out) ?? out;
  const { differences, isPartial } = await compareContents([a, b], options, messages);
  await plan?.write(messages);
  if (isPartial) shell.markPartial();
  else if (differences > 0) shell.markFailed();
}
