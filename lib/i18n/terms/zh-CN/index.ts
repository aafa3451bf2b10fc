import type { TermTexts } from '../text';
import { commands } from './commands';
import { labels } from './labels';
import { settings } from './settings';
import { words } from './words';

export const texts: TermTexts = { labels, words, commands, settings };
