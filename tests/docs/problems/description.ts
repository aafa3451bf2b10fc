/** This folder is the hand-written part of docs/reference/problems.md. Run `npm run docs:settings` after a change. */

export const subjects = {
  outages: 'Outages',
  data: 'Lost or different data',
  ensemble: 'Voters and configuration',
  access: 'Sessions and logins',
  speed: 'Slow requests',
  clients: 'Clients, locks and queues',
  growth: 'Growth and limits',
  applications: 'Applications',
  rules: 'Checks and comparisons',
  tasks: 'Backups, the recorder and other tasks',
  console: 'The console itself',
} as const;

/** Values for the variables of the catalogue's `next`. A `select` without a value takes its `other` branch. */
export type Values = Readonly<Record<string, string>>;

export interface ProblemDescription {
  readonly subject: keyof typeof subjects;
  readonly meaning: string;
  /** What the detector sees, with its thresholds. */
  readonly evidence: string;
  readonly severity: string;
  readonly values?: Values;
  /** If the advice depends on the situation: each situation with its values. */
  readonly cases?: Readonly<Record<string, Values>>;
  /** Replaces the catalogue's `next`. Only for messages that say nothing without the values of a real problem. */
  readonly advice?: string;
  /** Where the detector lists its causes: a file in lib/services/health/diagnosis, and top-level declarations in it. */
  readonly causes?: readonly [file: string, ...declarations: string[]];
  /** A last paragraph, for limits and links. */
  readonly more?: string;
}

export const critical = 'Critical.';
export const warning = 'Warning.';
export const note = 'Note.';
