import {
  listNames,
  RECOVERY_NAMES,
  RecoveryCheckView,
  SetupCheck,
  wholeSeconds,
} from '../common';
import { describeBlocked } from '../recommendations/checks/recoveryBlocked';
import { Finding, sentence } from './findings';

type Result = Omit<RecoveryCheckView, 'asOf'>;

function findingOf({ check, skipped }: Result): Finding {
  if (!check) {
    return {
      status: 'not-tested',
      message: skipped ?? 'The check has not run for this app yet.',
      fix: "Select Check now in the app's What if sub-tab while the app is healthy.",
    };
  }
  const when = `Checked at ${wholeSeconds(check.checkedAt)}.`;
  const blocked = describeBlocked(check);
  if (blocked) {
    return {
      status: check.scenarios.some(it => it.outcome === 'blocked')
        ? 'failed'
        : 'warning',
      message: `RecoveryBlocked: ${blocked.sentence} ${sentence(blocked.remedy)} ${when}`,
    };
  }
  const passed = check.scenarios.filter(it => it.outcome === 'passed');
  const names = listNames(passed.map(it => RECOVERY_NAMES[it.scenario]));
  const open = check.scenarios
    .filter(it => it.outcome === 'not-checked')
    .map(
      ({ scenario, notChecked: [why] }) =>
        `Not checked: ${RECOVERY_NAMES[scenario]}. ${sentence(why)}`,
    );
  const isAnswered = check.scenarios.every(it => !it.isUnanswered);
  const status = names ? 'passed' : 'skipped';
  return {
    status: isAnswered ? status : 'not-tested',
    message: [names && `No obstacle was found to ${names}.`, ...open, when]
      .filter(Boolean)
      .join(' '),
  };
}

/** The setup check's row for the recovery check of one app. */
export function assessRecovery(result: Result & { app: string }): SetupCheck {
  return {
    id: `recovery/${result.app}`,
    title: `Recovery of ${result.app}`,
    ...findingOf(result),
  };
}
