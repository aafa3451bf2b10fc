import { formula } from './csv';

/** Spreadsheets reformat some texts when they open a CSV file. A leading apostrophe prevents that. */

/** Too many digits for a spreadsheet, or leading zeros, which it drops. */
const longNumber = /^(0\d+|\d{12,})$/;
/** Decimals, dates, times, fractions and amounts. Their conversion depends on the locale. */
const numberLike = /^(?=.*\d)(?=.*\D)[\d\s.,:/\-%$€£¥()年月日时時分秒년월일시분초]+([ap]m?)?$/i;
const address = /^\d+(\.\d+){3}$/;
const exponent = /^\d+([.,]\d+)?e[+-]?\d+$/i;
const booleanWord =
  /^(true|false|wahr|falsch|vrai|faux|verdadero|verdadeiro|vero|falso|waar|onwaar|prawda|fałsz|pravda|nepravda|igaz|hamis|sant|falskt|sand|falsk|tosi|epätosi|doğru|yanlış|истина|ложь)$/i;

/** The languages whose month names spreadsheets convert to dates. */
const languages = 'en de fr es it pt nl pl cs sk hu ro sv da nb fi tr ru uk el bg hr sl et lv lt'.split(' ');

/** Matches a number with a month name. Words that only start like a month also match, which is harmless. */
function monthPattern(): RegExp {
  const days = Array.from({ length: 12 }, (_, month) => new Date(Date.UTC(2024, month, 15)));
  const names = languages.flatMap((language) =>
    (['short', 'long'] as const).flatMap((month) => {
      const format = new Intl.DateTimeFormat(language, { month, day: 'numeric', timeZone: 'UTC' });
      return days.map((day) => format.formatToParts(day).find(({ type }) => type === 'month')?.value ?? '');
    }),
  );
  const starts = new Set(names.map((name) => /^\p{L}{3}/u.exec(name.toLowerCase())?.[0]));
  starts.delete(undefined);
  const word = `(?:de )?(?:${[...starts].join('|')})\\p{L}*`;
  return new RegExp(`^(?=.*\\d)[\\d\\s.,/-]*${word}[\\d\\s.,:/-]*(?:de \\d+)?$`, 'iu');
}
let month: RegExp | null = null;

/** Whether a spreadsheet would change the text. */
function isRewritten(text: string): boolean {
  if (text.length > 40 && !formula.test(text)) return longNumber.test(text);
  if ([formula, longNumber, exponent, booleanWord].some((form) => form.test(text))) return true;
  if (!/\d/.test(text)) return false;
  return (numberLike.test(text) && !address.test(text)) || (month ??= monthPattern()).test(text);
}

/** Prefixes an apostrophe if a spreadsheet would change the text. */
export function protectCell(text: string): string {
  return isRewritten(text.replace(/^'+/, '')) ? `'${text}` : text;
}

export function unprotectCell(cell: string): string {
  return cell.startsWith("'") && isRewritten(cell.replace(/^'+/, '')) ? cell.slice(1) : cell;
}
