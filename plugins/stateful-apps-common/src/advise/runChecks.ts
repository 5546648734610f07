import { Advice, ADVICE_SEVERITIES, AdviceReason } from '../model';
import { AdviceCase } from './AdviceCase';
import { AdviceFinding } from './AdviceCheck';
import { ADVICE_CHECKS } from './checks/ADVICE_CHECKS';

/** What all checks found, the gravest first, and which could not be made. @internal */
export function runChecks(subject: AdviceCase): {
  findings: Array<AdviceFinding & { reason: AdviceReason }>;
  notChecked: Advice['notChecked'];
} {
  const findings: Array<AdviceFinding & { reason: AdviceReason }> = [];
  const notChecked: Advice['notChecked'] = [];
  for (const { reason, check } of ADVICE_CHECKS) {
    const result = check(subject);
    if (!result) continue;
    if ('notChecked' in result) {
      notChecked.push({ reason, why: result.notChecked });
    } else {
      findings.push({ reason, ...result });
    }
  }
  const rank = (each: AdviceFinding) =>
    ADVICE_SEVERITIES.indexOf(each.severity);
  findings.sort((a, b) => rank(a) - rank(b));
  return { findings, notChecked };
}
