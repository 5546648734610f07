import { HEALTH_STATES, HealthState } from './health';

/** The state of one replica in a fleet row. */
export interface IdentityState {
  ordinal: number;
  state: HealthState;
}

/** The letter that encodes each replica state in a fleet row. */
export const STATE_LETTERS: Readonly<Record<HealthState, string>> = {
  healthy: 'h',
  healing: 'e',
  unknown: 'u',
  'needs-person': 'p',
};

const ENCODED = /^(?:\d{0,10}[heup])*$/;

/**
 * Encodes each replica as one letter of {@link STATE_LETTERS}. Ordinals count
 * up from 0, and an ordinal that is out of sequence precedes its letter: `hhe`
 * is 0, 1 and 2; `5hh` is 5 and 6; `hh7p` is 0, 1 and 7.
 *
 * @param identities - Sorted by ordinal.
 */
export function encodeIdentityStates(
  identities: Iterable<IdentityState>,
): string {
  let text = '';
  let next = 0;
  for (const { ordinal, state } of identities) {
    if (ordinal !== next) text += ordinal;
    text += STATE_LETTERS[state];
    next = ordinal + 1;
  }
  return text;
}

/**
 * Decodes the result of `encodeIdentityStates`.
 *
 * @throws TypeError if the text is not a valid encoding.
 */
export function decodeIdentityStates(text: string): IdentityState[] {
  if (!ENCODED.test(text)) {
    throw new TypeError(
      `${JSON.stringify(text)} is not a list of replica states. Expected the letters ${Object.values(STATE_LETTERS).join(', ')}, with an ordinal before each letter that is out of sequence.`,
    );
  }
  const identities: IdentityState[] = [];
  let next = 0;
  for (const [, start, letter] of text.matchAll(/(\d*)([heup])/g)) {
    const ordinal = start ? Number(start) : next;
    const state = HEALTH_STATES.find(each => STATE_LETTERS[each] === letter)!;
    identities.push({ ordinal, state });
    next = ordinal + 1;
  }
  return identities;
}
