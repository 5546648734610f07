import {
  hideServer,
  onClaims,
  onEmptyDir,
  quorumLostInputs,
} from '../../__testUtils__';
import { planRepair } from '../../planRepair';

it('knows empty servers that access control hides by their peers', () => {
  const inputs = [1, 2].reduce(hideServer, onEmptyDir(quorumLostInputs()));
  const plan = planRepair(inputs)!;
  expect(plan.guards.filter(({ outcome }) => outcome !== 'pass')).toEqual([]);
  expect(plan.strategy).toBe('restart-in-place');
});

it('knows by them that no old data were found on volumes of which nothing is known', () => {
  const inputs = { ...onClaims(quorumLostInputs()), persistentVolumes: [] };
  const hidden = [1, 2].reduce(hideServer, inputs);
  expect(planRepair(hidden)!.refusedBy).toBeUndefined();
});
