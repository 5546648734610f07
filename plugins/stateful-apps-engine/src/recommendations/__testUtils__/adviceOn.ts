import { AdviceItem, AdviceReason } from '../../common';
import { advise } from '../advise';
import { AppObjects } from './AppObjects';

/** The recommendation with this reason, if the app gets it. */
export function adviceOn(
  app: AppObjects,
  reason: AdviceReason,
): AdviceItem | undefined {
  return advise(app.inputs()).items.find(item => item.reason === reason);
}
