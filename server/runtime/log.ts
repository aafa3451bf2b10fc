/** Logs one line per entry: time, level, message, and searchable fields. */
export interface Log {
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  error(message: string, fields?: LogFields): void;
}
export type LogFields = Readonly<Record<string, string | number | bigint | boolean>>;

function line(level: string, message: string, fields: LogFields): string {
  const rest = Object.entries(fields).map(([key, value]) => ` ${key}=${quote(String(value))}`);
  return `${new Date().toISOString()} ${level} ${oneLine(message)}${rest.join('')}\n`;
}

const quote = (value: string): string => (/[\s"=]/.test(value) ? JSON.stringify(value) : value);

/** A message may contain client input, which must not be able to forge a log line. */
const oneLine = (text: string): string => text.replace(/\p{Cc}/gu, ' ');

export function createLog(write: (text: string) => void): Log {
  return {
    info: (message, fields = {}) => write(line('INFO', message, fields)),
    warn: (message, fields = {}) => write(line('WARN', message, fields)),
    error: (message, fields = {}) => write(line('ERROR', message, fields)),
  };
}
