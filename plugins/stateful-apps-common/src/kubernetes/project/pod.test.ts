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

it("keeps the memory limit of the pod's own resources", () => {
  const resources = { limits: { memory: '1Ki' } };
  expect(projectPod(pod)).not.toHaveProperty('memoryLimitBytes');
  expect(
    projectPod({ ...pod, spec: { ...pod.spec, resources } }),
  ).toMatchObject({
    memoryLimitBytes: 1024,
  });
});

it('keeps how a container restarts, and when it stopped', () => {
  const finishedAt = '2026-11-22T09:00:00Z';
  const main = {
    name: 'main',
    restartPolicy: 'Never',
    restartPolicyRules: [
      { action: 'Restart', exitCodes: { operator: 'In', values: [42] } },
      { action: 'Other', exitCodes: { operator: 'In', values: [2] } },
    ],
  };
  const containerStatuses = [
    { name: 'main', state: { terminated: { exitCode: 0, finishedAt } } },
  ];
  const raw = {
    ...pod,
    spec: { containers: [main] },
    status: { containerStatuses },
  };
  expect(projectPod(raw)?.containers).toMatchObject([
    {
      restartPolicy: 'Never',
      restartRules: [{ operator: 'In', exitCodes: [42] }],
      finishedAt,
    },
  ]);
});
