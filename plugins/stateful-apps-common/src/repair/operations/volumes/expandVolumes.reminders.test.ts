import { approvedRunsOf } from '../../__testUtils__/everyOperation';
import { planRepair } from '../../planRepair';
import { expandVolumesPlanner } from './expandVolumes';

describe('the result of an expansion', () => {
  const [[run, inputs]] = approvedRunsOf('expand-volumes');
  const resultOf = plan =>
    expandVolumesPlanner.result({ ...run, plan }, run.request);

  it('reminds of a PVC that has its own manifest', () => {
    const { statefulSet: set } = inputs;
    const templateVolumes = [
      { name: 'own', source: 'claim', claimName: 'www-web-0' },
    ];
    const plan = planRepair(
      { ...inputs, statefulSet: { ...set, templateVolumes } },
      { ...run.request, template: 'www' },
    );
    expect(resultOf({ ...plan, notes: [] })).toContain(
      'www-web-0 to 20Gi in its manifest',
    );
  });

  it('finds the reminder among the notes of a plan that 0.5.0 stored', () => {
    const notes = ['Set the size of PVC a too.', 'Another note.'];
    expect(resultOf({ ...run.plan, notes })).toMatch(
      /20Gi\. Set the size of PVC a too\.$/,
    );
  });
});
