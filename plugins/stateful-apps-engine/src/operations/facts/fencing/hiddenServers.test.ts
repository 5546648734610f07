import {
  hideServer,
  onClaims,
  onEmptyDir,
  quorumLostInputs,
} from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';

it('recognizes empty servers behind ACLs by their peers', () => {
  const inputs = [1, 2].reduce(hideServer, onEmptyDir(quorumLostInputs()));
  const plan = planRepair(inputs)!;
  expect(plan.guards.filter(({ outcome }) => outcome !== 'pass')).toEqual([]);
  expect(plan.strategy).toBe('restart-in-place');
});

it('uses their peers to rule out old data on unknown volumes', () => {
  const inputs = { ...onClaims(quorumLostInputs()), persistentVolumes: [] };
  const hidden = [1, 2].reduce(hideServer, inputs);
  expect(planRepair(hidden)!.refusedBy).toBeUndefined();
});
