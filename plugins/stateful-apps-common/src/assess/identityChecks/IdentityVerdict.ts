import { FailureMode, Verdict } from '../../model';
import { Check } from '../checks/Check.part';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/** What is concluded about an identity, and what that makes of the app. @internal */
export interface IdentityVerdict extends Verdict {
  /** The verdict on the app, if nothing that goes before it is found. */
  mode: FailureMode;
}

/** @internal */
export type IdentityCheck = Check<IdentityCase, IdentityVerdict>;
