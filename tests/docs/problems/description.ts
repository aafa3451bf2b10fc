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

export const subjectIntroductions: Readonly<Record<string, string>> = {
  applications:
    "Each of these problems shows the worst finding in the application's znodes, and has its severity. Follow the advice in the problem, and see [Applications](../operate/lenses.md#find-and-fix-a-problem).",
};

/** Values for the variables of the catalogue's `next`. A `select` without a value takes its `other` branch. */
export type Values = Readonly<Record<string, string>>;

/** For a kind whose severity and advice are in the introduction of its subject, or in the entry that it links to. */
export interface BriefDescription {
  readonly subject: keyof typeof subjects;
  readonly meaning: string;
}

export interface ProblemDescription extends BriefDescription {
  /** What triggers the problem, unless the meaning says it. Rare conditions belong in the detector's comments. */
  readonly evidence?: string;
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
