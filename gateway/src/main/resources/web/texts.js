// Localised texts. Only English and the user's language are loaded.

import { language } from './locale.js';
import { texts as en } from './texts/en.js';

/** @type {typeof en} */
export const t = language === 'en' ? en : (await import(`./texts/${language}.js`)).texts;

/** Returns the localised text for an error code, falling back to the server's message. */
export const errorText = (error) => t.errors[error.code] ?? error.message;
