/**
 * What must hold in every reachable state, under any failure or interference.
 */
export const INVARIANTS = {
  I1: 'Nothing is changed while an excluded server could run with its old data.',
  I2: 'The server whose data is kept is the most up to date.',
  I3: 'After the point of no return, only one Raft log accepts writes.',
  I4: 'Nothing is lost that the plan did not disclose.',
  I5: 'A crash at any boundary leads to the same outcome; a stopped repair leaves no partial changes.',
  I6: 'An executor that lost its lock changes nothing.',
  I7: 'No pod is touched that the plan does not target.',
  I8: 'Nothing is destroyed before its copy is saved.',
  I9: 'A refused plan names its precheck, and has no steps.',
  G9: 'Nothing is changed before an operator has accepted the loss.',
  G11: 'A repair is not reported as done while its servers differ.',
  G12: 'A repair does not continue while an excluded server is running.',
} as const;

export type Invariant = keyof typeof INVARIANTS;

/** An invariant that does not hold. */
export class Violation extends Error {
  constructor(
    readonly invariant: Invariant,
    what: string,
  ) {
    super(`${invariant}: ${INVARIANTS[invariant]} ${what}`);
  }
}
