import pod from '../../__fixtures__/objects/pod.json';
import { projectPod } from './pod';

it('keeps only permanent tolerations', () => {
  const bearing = (...more: object[]) => {
    const tolerations = [...pod.spec.tolerations, ...more];
    return projectPod({ ...pod, spec: { ...pod.spec, tolerations } });
  };
  expect(bearing()).not.toHaveProperty('tolerations');
  expect(
    bearing(
      { key: 'for', value: 'consul', effect: 'NoSchedule' },
      { operator: 'Exists' },
    ),
  ).toMatchObject({
    tolerations: [
      { key: 'for', operator: 'Equal', value: 'consul', effect: 'NoSchedule' },
      { operator: 'Exists' },
    ],
  });
});
