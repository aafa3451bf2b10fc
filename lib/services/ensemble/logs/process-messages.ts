import type { KnownMessage } from './known-message';

/** What the JVM, the kernel, systemd, zkServer.sh and the entry points of container images print when a member fails. */

const anyOf = (...patterns: readonly string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})`);

/** A host's journal also has the messages of other services. */
const unit = String.raw`[\w@.-]{0,60}(?:[Zz]oo|zk)[\w@.-]{0,60}\.service`;
const ofUnit = (text: string): string => `${unit}: (?:${text})`;
const exited = (status: string): string =>
  ofUnit(String.raw`(?:[Mm]ain|[Cc]ontrol) process exited, code=\w+,? status=(?:${status})\b`);
const failedWith = (result: string): string => ofUnit(`Failed with result '(?:${result})'`);
/** systemd names a job by the unit's description, by its name, or by both. */
export const jobOfUnit = String.raw`.{0,60}?(?:[Zz]oo[Kk]eeper|[Zz]oodeck|\bzk|\bZK)`;

/** A shell or one of its tools, followed by the file and the system's error. */
const shellError = (error: string): string =>
  String.raw`(?:\S*(?:\.sh|/run|/configure|/launch|\bsh|\bbash)|mkdir|chown|chmod|cp|touch|sed|ln): .{0,400}: (?:${error})`;
const deniedErrors = 'Permission denied|Read-only file system|Operation not permitted';

export const processMessages: readonly KnownMessage[] = [
  {
    kind: 'oomKill',
    tone: 'danger',
    proves: 'hostMemory',
    output: anyOf(
      ofUnit('A process of this unit has been killed by the OOM killer|systemd-oomd killed'),
      failedWith('oom-kill'),
    ),
  },
  // The kernel names only the program, which may be another JVM.
  {
    kind: 'oomKill',
    tone: 'danger',
    suggests: 'hostMemory',
    output: anyOf(
      String.raw`(?:(?:Memory cgroup o|O)ut of memory(?: \(\w+\))?: )?Kill(?:ed)? process \d+ \(java\)`,
      'oom-kill:constraint=.*,task=java,',
      String.raw`\s*Reason: +OOMKilled`,
    ),
  },
  {
    kind: 'nativeMemory',
    tone: 'danger',
    proves: 'hostMemory',
    output: anyOf(
      '# There is insufficient memory for the Java Runtime Environment',
      '# Native memory allocation ',
      'Could not reserve enough space for ',
      'Could not allocate (?:compressed class space|metaspace)',
    ),
  },
  {
    kind: 'noThreads',
    tone: 'danger',
    suggests: 'threadLimit',
    thrown: /^OutOfMemoryError: [Uu]nable to create (new )?native thread/,
    output: /^\[[\d.]+s\]\[warning\]\[os,thread\] Failed to start /,
  },
  {
    kind: 'javaCrash',
    tone: 'danger',
    proves: 'javaCrash',
    output: /^# A fatal error has been detected by the Java Runtime Environment/,
  },
  {
    kind: 'noJava',
    tone: 'danger',
    proves: 'wrongJava',
    output: anyOf(
      'Error: JAVA_HOME is not set and java could not be found',
      String.raw`(?:\S+: )+(?:line \d+: )?(?:exec: )?(?:\S*/)?java: (?:(?:command )?not found|No such file|cannot execute)`,
      String.raw`nohup: failed to run command .(?:\S*/)?java.: `,
      ofUnit(String.raw`Failed (?:to locate executable|to execute|at step EXEC spawning) \S*/java: `),
    ),
  },
  { kind: 'oldJava', tone: 'danger', proves: 'wrongJava', thrown: /^UnsupportedClassVersionError/ },
  {
    kind: 'missingClass',
    tone: 'danger',
    proves: 'installation',
    output: /^Error: (Could not find or load|Unable to initialize) main class /,
  },
  // ZooKeeper also logs this for optional libraries, and continues.
  {
    kind: 'missingClass',
    tone: 'danger',
    suggests: 'installation',
    thrown: /^No(ClassDefFound|SuchMethod)Error/,
    under: /^(Exception in thread "main"|Unexpected exception, exiting abnormally)/,
  },
  {
    kind: 'javaOptions',
    tone: 'danger',
    proves: 'javaOptions',
    output: anyOf(
      'Unrecognized (?:VM )?option',
      'Improperly specified VM option',
      'Invalid (?:maximum heap|initial heap|thread stack) size',
      'Invalid -Xlog option',
      'Initial heap size set to a larger value',
      'Incompatible minimum and maximum heap sizes',
      'Too small (?:maximum|initial) heap',
      '(?:Multiple garbage collectors selected|Conflicting collector combinations)',
      'Error opening zip file or JAR manifest missing',
      String.raw`\[[\d.]+s\]\[error *\]\[logging *\] Error opening log file`,
      'Error: (?:Password|Access) file (?:not found|read access must be restricted)',
    ),
  },
  {
    kind: 'portInUse',
    tone: 'danger',
    suggests: 'portInUse',
    output: /^Error: .{0,120}ExportException: Port already in use/,
  },
  {
    kind: 'alreadyRunning',
    tone: 'danger',
    suggests: 'alreadyRunning',
    output: /^(Starting zookeeper \.\.\. )?already running as process \d/,
  },
  {
    kind: 'diskFull',
    tone: 'danger',
    proves: 'diskFull',
    output: anyOf(shellError('No space left on device|Disk quota exceeded')),
  },
  {
    kind: 'noAccess',
    tone: 'danger',
    proves: 'noAccess',
    output: anyOf(
      String.raw`Command \[\S+ path \S+ (?:writable|readable|exists)\] FAILED`,
      'ZooKeeper (?:data|txnlog) directory is missing at ',
    ),
  },
  // A script may continue after a command that failed.
  {
    kind: 'noAccess',
    tone: 'danger',
    suggests: 'noAccess',
    output: anyOf(
      String.raw`(?:Starting zookeeper \.\.\. )?(?:${shellError(deniedErrors)}|FAILED TO WRITE PID)`,
      "Error executing '\\w+': EACCES",
    ),
  },
  {
    kind: 'invalidConfig',
    tone: 'danger',
    suggests: 'invalidConfig',
    output: /^grep: \S+\.cfg: No such file or directory/,
  },
  {
    kind: 'containerSettings',
    tone: 'danger',
    proves: 'containerSettings',
    // Bitnami's scripts, whose level has been removed, and Confluent's.
    message:
      /^==> (The ZOO_\w+ environment variable does not|An invalid port was specified|ZOO_\w+ and ZOO_\w+ lists|\d+ and \d+ are bound to the same port|Zookeeper server \S+ should follow)/i,
    output: anyOf(
      String.raw`(?:ZOOKEEPER|KAFKA)_\w+ is required`,
      String.raw`Command \[\S+ ensure\S* .*\] FAILED`,
    ),
  },
  {
    kind: 'serviceUnit',
    tone: 'danger',
    proves: 'serviceUnit',
    output: anyOf(
      ofUnit(
        'Failed (?:at step|to locate executable|to execute|to load environment files|to determine user)',
      ),
      String.raw`Failed at step \w+ spawning \S*(?:[Zz]oo|zk)`,
    ),
  },
  {
    kind: 'serviceUnit',
    tone: 'danger',
    suggests: 'serviceUnit',
    isGeneral: true,
    output: anyOf(exited(String.raw`2[0-4]\d`), failedWith('protocol|resources')),
  },
  {
    kind: 'serviceTimeout',
    tone: 'danger',
    suggests: 'killed',
    output: anyOf(`${unit}:? (?:[Ss]tart operation timed out|Watchdog timeout)`, failedWith('watchdog')),
  },
  {
    kind: 'stopRequested',
    tone: 'danger',
    suggests: 'stopRequested',
    isGeneral: true,
    output: anyOf(`Stopping ${jobOfUnit}`, exited('143|15/TERM')),
  },
  {
    kind: 'killed',
    tone: 'danger',
    suggests: 'killed',
    isGeneral: true,
    output: anyOf(
      exited('137|9/KILL'),
      failedWith('signal|timeout'),
      String.raw`\S+: line \d+: +\d+ Killed `,
      String.raw`\S{0,60}(?:zoo|zk)\S{0,60} exited with code 137`,
    ),
  },
  {
    kind: 'javaCrash',
    tone: 'danger',
    suggests: 'javaCrash',
    isGeneral: true,
    output: anyOf(exited('134|139|6/ABRT|7/BUS|11/SEGV'), failedWith('core-dump')),
  },
  {
    kind: 'javaOptions',
    tone: 'danger',
    suggests: 'javaOptions',
    isGeneral: true,
    output: /^Error( occurred during initialization of VM|: Could not create the Java Virtual Machine)/,
  },
  {
    kind: 'exited',
    tone: 'danger',
    suggests: 'exitsWithError',
    isGeneral: true,
    message: /^Exiting JVM with code [1-9]/,
    output: anyOf(
      exited(String.raw`[1-9]\d*`),
      failedWith(String.raw`[\w-]+`),
      ofUnit('Start request repeated too quickly'),
      `start request repeated too quickly for ${unit}`,
      `Unit ${unit} entered failed state`,
      `Failed to start ${jobOfUnit}`,
      String.raw`(?:Starting zookeeper \.\.\. )?(?:FAILED TO START|SERVER DID NOT START)`,
      String.raw`Command \[\S*ub .*\] FAILED`,
      String.raw`\S{0,60}(?:zoo|zk)\S{0,60} exited with code [1-9]`,
      'Exception in thread "main" ',
    ),
  },
];
