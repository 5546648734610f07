import { cleanText, SetupCheck } from '../common';

/** A check without its ID and title. */
export type Finding = Omit<SetupCheck, 'id' | 'title'>;

export const OUT_OF_TIME: Finding = {
  status: 'not-tested',
  message: 'The check reached its time limit before it could test this.',
  fix: 'Run the check again. If this persists, find out which API servers respond slowly.',
};

const MAX_LENGTH = 1000;

/**
 * Errors can quote a setting, such as a token that was entered as a file name,
 * or a URL with a password.
 */
const SECRETS = /\beyJ[\w.-]{16,}|(?<=:\/\/)[^\s/@]+(?=@)/g;

/** Outside text as one sentence, without tokens and passwords. */
export function sentence(text: string): string {
  const clean = cleanText(text, MAX_LENGTH).replace(SECRETS, '[hidden]').trim();
  return /[.?…]$/.test(clean) ? clean : `${clean}.`;
}

const MAX_NAMED = 5;

/** The first few items, and the number of the others. */
export function listSome(items: readonly string[], limit = MAX_NAMED): string {
  const more = items.length - limit;
  const named = items.slice(0, limit).join(', ');
  return more > 0 ? `${named} and ${more} more` : named;
}
