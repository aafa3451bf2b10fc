import { pino } from 'pino';

/**
 * Creates the console's log on standard error: readable lines on a terminal, JSON otherwise. Services log state
 * changes, not requests. Secrets are wrapped in `Secret`, and fields that could contain one are redacted.
 */
export function createLog(env: NodeJS.ProcessEnv) {
  const level = ['debug', 'info', 'warn', 'error'].includes(env.ZOODECK_LOG_LEVEL ?? '')
    ? env.ZOODECK_LOG_LEVEL
    : 'info';
  const options = {
    level,
    base: null,
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    formatters: { level: (label: string) => ({ level: label }) },
    redact: { paths: ['secret', '*.secret', 'password', '*.password', 'credentials', '*.credentials'] },
  };
  const destination = process.stderr.isTTY
    ? { write: (line: string) => writeReadable(line) }
    : process.stderr;
  return pino(options, destination);
}

export type ConsoleLog = ReturnType<typeof createLog>;

function writeReadable(line: string): void {
  process.stderr.write(`${readable(line)}\n`);
}

/** Formats a JSON log line as `12:00:01 warn  member down  member=zk1:2181`. */
export function readable(line: string): string {
  const { level, time, msg, err, ...fields } = JSON.parse(line) as Record<string, unknown>;
  const rest = Object.entries(fields)
    .filter(([name]) => name !== 'event')
    .map(([name, value]) => `${name}=${isPlain(value) ? value : JSON.stringify(value)}`);
  const stack = (err as { stack?: string } | undefined)?.stack;
  const words = [String(time).slice(11, 19), String(level).padEnd(5), String(msg), ...rest].join(' ');
  return stack === undefined ? words : `${words}\n${stack}`;
}

/** Whether text is free of control characters. Some comes from members, and must not affect the terminal. */
function isPlain(value: unknown): value is string {
  return typeof value === 'string' && !/\p{Cc}/u.test(value);
}
