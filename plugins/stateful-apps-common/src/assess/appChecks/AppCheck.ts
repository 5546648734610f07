import { AppVerdict, FailureMode } from '../../model';
import { Check } from '../checks/Check.part';
import { AppCase } from '../checks/app/AppCheck';

/** Looks for some failure modes of an app. @internal */
export interface AppCheck {
  /** Those that it may give, in the order of `FAILURE_MODES`. */
  modes: readonly FailureMode[];
  check: Check<AppCase, AppVerdict>;
}
