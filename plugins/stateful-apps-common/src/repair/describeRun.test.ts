import { RepairRun } from '../model';
import { approvedRun, onEmptyDir, quorumLostInputs } from './__testUtils__';
import { describeRun } from './describeRun';
import { planRepair } from './planRepair';

const raft = {
  highest: {
    lastTerm: 2,
    lastIndex: 43,
    nodeId: 'lost',
    ordinal: 1,
    at: '2026-11-22T14:35:30Z',
  },
  servers: [],
};
const plan = planRepair(onEmptyDir({ ...quorumLostInputs(), raft }))!;

/** With the steps up to one of them done, a second each. */
function ranUntil(last: number, more: Partial<RepairRun>): RepairRun {
  const run = approvedRun(plan, more);
  const steps = run.steps.map((step, index) =>
    index > last
      ? step
      : {
          startedAt: `2026-11-22T14:38:0${index}.123Z`,
          endedAt: `2026-11-22T14:38:0${index + 1}.123Z`,
          outcome: 'done' as const,
          notes: [{ at: `2026-11-22T14:38:0${index}Z`, text: 'a | b' }],
        },
  );
  return { ...run, steps };
}

describe('describeRun', () => {
  it('tells what was, what was done, how it ended and what is lost', () => {
    const report = describeRun(
      ranUntil(plan.steps.length - 1, {
        state: 'done',
        why: 'All 3 servers vote.',
        endedAt: '2026-11-22T14:39:05Z',
      }),
    );
    expect(report).toMatch(
      /^# Repair of course\/consul on practice: get the lost quorum back\n\n\*\*It is done\.\*\* All 3 servers vote\.\n/,
    );
    expect(report).toContain(
      'Approved by user:default/ada at 2026-11-22 14:38:00, ended after 1 min 5 s. Reason: Two nodes were lost\n\nInstants are UTC.\n',
    );
    expect(report).toContain(
      '- consul-0 had everything up to entry 40 of term 2.',
    );
    expect(report).toContain(
      '## Steps\n\nThe data lie on volumes that outlive the containers',
    );
    expect(report).toMatch(
      /\n1\. .+ _begun at 2026-11-22 14:38:00, done after 1 s_\n {3}- 2026-11-22 14:38:00 a \\\| b\n2\. /,
    );
    expect(report).toContain('\n## After\n\na \\| b\n');
    expect(report).toMatch(/## Lost or not\n\nAt least 3 entries are lost\. /);
  });

  it('names what a step took away, and does not say besides that nothing is known to be lost', () => {
    const run = ranUntil(plan.steps.length - 1, { state: 'done' });
    const at = '2026-11-22T14:38:30Z';
    const notes = ['1 key is lost.', '2 keys are lost.'].map(text => ({
      ...{ at, text },
      isLoss: true as const,
    }));
    const [first, ...others] = run.steps;
    const loss = { ...plan.loss!, atLeast: 0 };
    const report = describeRun({
      ...run,
      plan: { ...plan, loss },
      steps: [{ ...first, notes }, ...others],
    });
    expect(report).toMatch(/## Lost or not\n\n2 keys are lost\. consul-0 has/);
  });

  it('does not say that anything is lost before the point of no return', () => {
    const report = describeRun(ranUntil(0, { state: 'stopped' }));
    expect(report).toContain('The repair lost nothing: it ended before');
    expect(report).toContain('_not begun_');
    expect(describeRun(ranUntil(0, {}))).toContain('Nothing is lost so far');
  });

  it('has no words of others that would be read as Markdown', () => {
    const reason = '<img src=x>\n# [Done](http://evil.example) `x`';
    expect(describeRun(ranUntil(0, { reason }))).toContain(
      'Reason: &lt;img src=x> # \\[Done\\](http://evil.example) \\`x\\`',
    );
  });
});
