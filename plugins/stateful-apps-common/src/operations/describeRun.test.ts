import { nextMove, planRepair } from '@stateful-apps/engine/operations';
import {
  approvedRun,
  onEmptyDir,
  quorumLostInputs,
} from '@stateful-apps/engine/testUtils';
import { RepairRun } from '../model';
import { caveatsOfRun } from './caveats';
import { describeRun } from './describeRun';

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

/** A run whose steps up to `last` are done, each in one second. */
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

it('ends a quorum repair with what was recovered and what was lost', () => {
  const run = ranUntil(plan.steps.length - 1, {});
  run.steps[1].notes.push({
    at: run.approvedAt,
    text: '1 key is lost.',
    isLoss: true,
  });
  expect(nextMove(run, undefined)).toMatchObject({
    state: 'done',
    why: 'Recovered the data of consul-0. Every server has it and accepts writes. At least 3 Raft entries are lost. 1 key is lost. Any writes after 2026-11-22T14:35:30Z that only the lost servers had are lost.',
  });
  run.steps.at(-1).outcome = 'unfinished';
  expect(nextMove(run, undefined).why).not.toContain('Every server has it');
});

it('has caveats only if the result omits them', () => {
  const run = ranUntil(plan.steps.length - 1, { state: 'done' });
  run.plan = { ...plan, followUp: ['Resume the sync.'] };
  expect(caveatsOfRun({ ...run, ...nextMove(run, undefined) })).toEqual([]);
  const risks = [{ code: 'FieldManaged', sentence: 'Helm reverts it.' }];
  run.plan = { ...plan, risks, notes: ['Set the size.'] };
  expect(caveatsOfRun({ ...run, why: 'All servers vote.' })).toEqual([
    plan.loss.sentence,
    'Helm reverts it.',
    'Set the size.',
  ]);
});

describe('describeRun', () => {
  it('reports the previous state, the steps, the outcome and the loss', () => {
    const report = describeRun(
      ranUntil(plan.steps.length - 1, {
        state: 'done',
        why: 'All 3 servers vote.',
        endedAt: '2026-11-22T14:39:05Z',
      }),
    );
    expect(report).toMatch(
      /^# Recover from quorum loss: course\/consul on practice\n\n\*\*The operation is done\.\*\* All 3 servers vote\.\n/,
    );
    expect(report).toContain(
      'Approved by user:default/ada at 2026-11-22 14:38:00, ended after 1 min 5 s. Reason: Two nodes were lost\n\nTimestamps are in UTC.\n',
    );
    expect(report).toContain(
      '- consul-0 had all Raft entries up to index 40 of term 2.\n- The highest observed index was 43 of term 2, on consul-1',
    );
    expect(report).toContain(
      '## Steps\n\nThe approved plan said: The data is on volumes that survive a container restart',
    );
    expect(report).toMatch(
      /\n1\. .+ _started at 2026-11-22 14:38:00, done after 1 s_\n {3}- 2026-11-22 14:38:00 a \\\| b\n2\. /,
    );
    expect(report).toContain('\n## After\n\na \\| b\n');
    expect(report).toMatch(
      /## Data loss\n\nThe data of consul-0 is kept\. At least 3 Raft entries are lost\. /,
    );
  });

  it('reports the loss of a step, without also claiming that no loss is known', () => {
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
    expect(report).toMatch(
      /## Data loss\n\n2 keys are lost\. The data of consul-0/,
    );
  });

  it('reports no loss before the point of no return', () => {
    const report = describeRun(ranUntil(0, { state: 'stopped' }));
    expect(report).toContain('The repair lost nothing: it ended before');
    expect(report).toContain('_not started_');
    expect(describeRun(ranUntil(0, {}))).toContain('Nothing is lost so far');
  });

  it('escapes Markdown in external text', () => {
    const reason = '<img src=x>\n# [Done](http://evil.example) `x`';
    expect(describeRun(ranUntil(0, { reason }))).toContain(
      'Reason: &lt;img src=x> # \\[Done\\](http://evil.example) \\`x\\`',
    );
  });
});
