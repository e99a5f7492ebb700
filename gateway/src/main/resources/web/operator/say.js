// The operator's page in the reader's language. Its texts are written in English where they are used.

import { language } from '../locale.js';
import { CONSTANTS, TEXTS } from './translations.js';

const COLUMN = ['de', 'zh'].indexOf(language);

/** @type {(english: string) => string} */
export const translated = (english) => TEXTS[english]?.[COLUMN] ?? english;

/** @type {(parts: TemplateStringsArray, ...values: unknown[]) => string} The tag of a text. Its values are not translated. */
export const say = (parts, ...values) => translated(parts.reduce((english, part, index) => `${english}{${index - 1}}${part}`))
  .replace(/\{(\d)\}/g, (_, index) => String(values[index]));

/** @type {(constant: string) => string} */
export const inWords = (constant) => CONSTANTS[constant.toUpperCase().replaceAll(' ', '_')]?.[COLUMN]
  ?? { PRE_OPEN: 'not open yet', HALT: 'halted' }[constant] ?? constant.toLowerCase().replaceAll('_', ' ');
