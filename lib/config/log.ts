/** The console's log. The launcher creates it (lib/launch/log.ts). */
export interface Log {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}
