import {
  BUSY_SECONDS,
  Condition,
  CONDITIONS,
  judgeCondition,
  objectsOf,
} from '../../../packages/practice-cluster/src/scenarios';
import { CLUSTER } from '../backend/settings';
import { NO_RULES, setRules } from '../cluster/admissionRules';
import { Run } from '../Run';
import { eventually, Final } from '../settle';

/** A lost server counts as a stale peer only after 90 seconds. */
const WITHIN_MS = 360_000;

/**
 * Creates apps, most of them misconfigured. Each must get its expected status
 * in time and with evidence, and no wrong status before that.
 *
 * @param modes - the conditions to check. Default: all.
 */
export async function conditionsTold(
  run: Run,
  modes?: readonly string[],
): Promise<void> {
  const { kubectl, report, prefix } = run;
  const conditions = CONDITIONS.filter(
    ({ mode }) => modes?.includes(mode) ?? true,
  );
  const namespace = `${prefix}-conditions`;
  const isTold = (condition: Condition) => {
    const { mode, loses } = condition;
    const said = new Map<string, string>();
    let since = performance.now();
    let isLost = false;
    return report.check(`told as it was made: ${mode}`, () =>
      eventually(WITHIN_MS, async () => {
        const name = mode.toLowerCase();
        const { verdict } = await run.api.app({
          cluster: CLUSTER,
          namespace,
          name,
        });
        const { state, reason, sentence, evidence } = verdict;
        said.set(reason, sentence);
        if (state === 'healthy' && loses !== undefined && !isLost) {
          isLost = true;
          since = performance.now();
          await kubectl.run([
            ...['--namespace', namespace, 'delete', 'pod', `${name}-${loses}`],
            ...['--grace-period=0', '--force'],
          ]);
        }
        if (reason !== mode) throw new Error(`It is ${reason}: ${sentence}`);
        const seconds = Math.round((performance.now() - since) / 1000);
        const wrong = judgeCondition(condition, said, seconds, BUSY_SECONDS);
        if (wrong.length > 0) throw new Final(new Error(wrong.join('\n')));
        if (evidence.length === 0) throw new Error('It has no evidence.');
        return sentence;
      }),
    );
  };
  await kubectl.run(['create', 'namespace', namespace]);
  await setRules(kubectl, namespace, NO_RULES);
  try {
    await run.allowProbing(namespace);
    const items = conditions.flatMap(objectsOf);
    await kubectl.apply(
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
      namespace,
    );
    await Promise.all(conditions.map(isTold));
  } finally {
    await kubectl.run(['delete', 'namespace', namespace, '--wait=false']);
  }
}
