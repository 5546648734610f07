import { AppCheck } from './AppCheck';
import { checkIdentities } from '../checks/app/identities';

const identities = checkIdentities('LeaveCutShort');

/** Servers that come back later than they might, as those before them could not say goodbye. @internal */
export const checkLeaves: AppCheck = {
  modes: identities.modes,
  check(item) {
    const verdict = identities.check(item);
    return (
      verdict && {
        ...verdict,
        sentence: `${verdict.sentence} The server before was killed while it was leaving, and the others wait for it first.`,
      }
    );
  },
};
