import {
  AppView,
  LOSS_KINDS,
  Protection,
} from '@stateful-apps/backstage-plugin-common';
import { NOT_PROTECTED, splitReason } from '../../model/protectionAnswer';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/**
 * The parts of the protection's reason for the top of the tab, and for its
 * sub-tab. The top has the problem and its fix. In an outage, the status needs
 * the room of the fix.
 */
export function placeReason({ protection, verdict }: AppView): {
  above: string;
  below: string;
} {
  const { state, reason = '' } = protection ?? {};
  if (state === 'protected') return { above: '', below: reason };
  const [problem, rest] = splitReason(reason);
  if (verdict.state === 'needs-person') return { above: problem, below: rest };
  const [fix, below] = splitReason(rest);
  return { above: `${problem} ${fix}`.trim(), below };
}

/** What any Yes rests on, if not on known storage. */
export function basesOf({ volumes = [] }: Protection) {
  const answers = volumes.flatMap(it => LOSS_KINDS.map(loss => it[loss]));
  return [
    ...new Set(answers.flatMap(it => (it.answer === 'yes' && it.basis) || [])),
  ];
}

/** The failing tools that the reason omits, because another copy decides the state. */
export function otherFailures({ tools = [], reason }: Protection) {
  return tools.filter(
    it => it.state === 'failing' && !reason.includes(it.reason ?? ''),
  );
}

/** What needs the user, whatever the protection's state. */
export function warningsOf(
  { protection, backup }: AppView,
  t: Translate,
): string[] {
  const reason = backup?.missingData?.reason;
  return [
    ...(protection ? otherFailures(protection) : []).map(({ name }) =>
      t('protection.toolFails', { tool: visibleText(name) }),
    ),
    ...(reason ? [t(`backups.missing.${reason}`)] : []),
  ];
}

/** Whether setting a schedule is the next step. It is no remedy for lost data or a damaged copy. */
export function needsSchedule({ state, isSchedulable }: Protection): boolean {
  return (
    isSchedulable === true &&
    state !== 'failing' &&
    NOT_PROTECTED.includes(state)
  );
}
