import { shellWord } from '@/lib/base/shell-line';

/** Quotes an argument of a command that a message suggests. On Windows, both cmd.exe and PowerShell accept the result. */
export function terminalWord(text: string, platform: string = process.platform): string {
  if (platform !== 'win32') return shellWord(text);
  return /^[\w:./\\-]+$/.test(text) ? text : `"${text}"`;
}
