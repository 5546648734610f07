import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { CLAIMS } from '../snapshots/__testUtils__/SimulatedApp';
import recorded from './__fixtures__/velero-1.14.0.json';
import { ToolRig } from './__testUtils__/ToolRig';

/** Velero 1.14.0 completed one Backup of four apps. The pod of `stopped` was not running, and the bucket was behind a Service. */
it.each([
  ['copied', 'unknown', "which losses Velero's storage location default"],
  ['forgotten', 'unprotected', 'Add the annotation backup.velero.io/backup-'],
  ['stopped', 'failing', 'completed, but skipped www-web-0.'],
  ['empty', 'unknown', "Velero's copy of www-web-0 is empty."],
] as const)('the recorded PVC of %s is %s', async (name, state, reason) => {
  const rig = new ToolRig();
  rig.now = Date.parse('2027-01-08T16:00:00Z');
  const items: typeof recorded.items = JSON.parse(
    JSON.stringify(recorded.items).replaceAll(`data-${name}-0`, CLAIMS[0]),
  );
  for (const it of items)
    rig.put(`${it.kind.toLowerCase()}s` as ResourceName, it.metadata.name, it);
  const { uid } = recorded.items.find(it => it.kind === 'Backup')!.metadata;
  rig.copy(uid, { claims: [CLAIMS[1]] });
  Object.assign(rig.app.claim(CLAIMS[0])!, recorded.claims[`data-${name}-0`]);
  if (name !== 'forgotten')
    for (const pod of rig.app.objects.pods)
      pod.veleroOptIn = { included: ['www'], excluded: [] };
  const protection = await rig.protection();
  await rig.stop();
  expect(protection).toMatchObject({
    state,
    reason: expect.stringContaining(reason),
  });
});
