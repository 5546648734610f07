import { presentRun, withoutSelection } from './restricted';
import { convertPlan } from './uncodedRuns';

it.each([
  [{ prefix: 'marked/' }, 'the keys under "marked/".'],
  [{ keys: ['marked'] }, 'the key "marked".'],
  [
    { prefix: 'marked' },
    'all keys that start with "marked". The prefix does not end with "/", so it matches not only "marked/" but also names such as "marked2/".',
  ],
])(
  'hides %j in the plan that an earlier release stored',
  (selection, sentence) => {
    const action = { type: 'restore-keys', backup: 'b', ...selection };
    const request: any = { repair: 'restore', backup: 'b', ...selection };
    const stored: any = {
      backup: {},
      steps: [{ sentence, action }],
      loss: { sentence: `The restore replaces ${sentence}` },
    };
    const { codes, ...plan } = convertPlan(stored, request);
    const run: any = { request, plan, ...codes, steps: [] };
    expect(
      JSON.stringify(withoutSelection(presentRun(run, false))),
    ).not.toContain('marked');
  },
);
