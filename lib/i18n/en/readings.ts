export const readings = {
  typed: 'Text',
  reads:
    '{type, select, number {Read as a number} boolean {Read as a boolean} date {Read as a date} other {Read as}}',
  java: 'Java reads',
  dotenv: 'dotenv reads',
  invalid: 'not one valid value',
  empty: 'empty',
  questionFor: 'Java and dotenv read {name} differently. Which format is this?',
  question:
    'Java and dotenv read the new text differently in {count, plural, one {# value} other {# values}}. Which format {count, plural, one {is it} other {are they}}?',
  misread:
    'In {count, plural, one {# value} other {# values}}, the application will not read the new text as you typed it.',
  spelled:
    'The new text has its own quotes or escapes, and is written as typed in {count, plural, one {# value} other {# values}}.',
  inRules: 'To change that, set “Quotes and escapes” under “Ignore rules and substitutions”.',
  format: 'Format',
  properties: 'Java properties',
  env: '.env',
  other: 'Neither',
  escapes: 'Quotes and escapes',
  auto: 'Add if missing',
  always: 'Always add',
  never: 'Never add',
} as const;
