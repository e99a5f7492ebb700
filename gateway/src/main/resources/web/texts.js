// Localised texts. Only English and the user's language are loaded.

import { language } from './locale.js';
import { texts as en } from './texts/en.js';

/** @type {typeof en} */
export const t = language === 'en' ? en : (await import(`./texts/${language}.js`)).texts;

/** The server's messages are in English, so other languages name an error that they lack by its code. */
const reasonOf = (error) => t.errors[error.code] ?? (language === 'en' || !error.status ? error.message : t.rejectedWith(error.code));

/** Says why a request has failed, and for one that changes money also whether it may have been carried out. */
export function errorText(error, reason = reasonOf(error)) {
  switch (error.verdict) {
    case 'OPEN': return [401, 403, 429].includes(error.status) ? `${reason} ${t.unknownOutcome}` : t.unknownOutcome;
    case 'NOT_DONE': return error.status ? `${reason} ${t.nothingChanged}` : reason;
    case 'SUPERSEDED': return `${reason} ${t.earlierMayHaveRun}`;
    default: return error.isOpen ? t.requestOpen : reason;
  }
}
