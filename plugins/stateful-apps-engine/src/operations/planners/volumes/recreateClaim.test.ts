import { FixtureName, loadFixture } from '../../../__fixtures__';
import { AppInputs, PersistentVolumeFacts } from '../../../common';
import { nextHistory } from '../../../status/history/history';
import { planRepair } from '../../plan/planRepair';

const RECREATE = { repair: 'recreate-claim', ordinal: 1 } as const;

/** The PVC of the second pod has lost its volume. */
function withLostClaim(
  name: FixtureName,
  change?: Partial<PersistentVolumeFacts>,
): AppInputs {
  const inputs = loadFixture(name);
  const [, claim] = inputs.claims;
  claim.phase = 'Lost';
  inputs.persistentVolumes = inputs.persistentVolumes.flatMap(volume => {
    if (volume.claim?.name !== claim.name) return [volume];
    return change ? [{ ...volume, ...change }] : [];
  });
  return inputs;
}

describe('recreate-claim', () => {
  it('keeps a pod that may have the only copy mounted', () => {
    const inputs = withLostClaim('web-two-identities');
    const plan = planRepair(inputs, RECREATE)!;
    expect(plan.refusedBy).toBe('GoneForGood');
    expect(plan.guards.find(it => it.guard === 'GoneForGood')).toMatchObject({
      sentence: expect.stringMatching(/^web-1 is running, and may still have/),
      command:
        'kubectl -n common-fixtures cp web-1:/usr/share/nginx/html www-web-1 -c nginx',
    });
    inputs.pods[1].phase = 'Pending';
    expect(planRepair(inputs, RECREATE)!.refusedBy).toBeUndefined();
  });

  it('never advises binding the volume of an earlier PVC', () => {
    const inputs = loadFixture('web-two-identities');
    const [, { name, uid }] = inputs.claims;
    const volume = inputs.persistentVolumes.find(
      it => it.claim?.name === name,
    )!;
    const keptOf = (id: string) => ({
      ...volume,
      ...{ uid: id, name: `kept-${id}`, phase: 'Released' },
      claim: { ...volume.claim!, uid: id },
    });
    const deleted: AppInputs = {
      ...inputs,
      claims: inputs.claims.filter(claim => claim.name !== name),
      persistentVolumes: [keptOf('older'), keptOf(uid)],
    };
    const guardIn = (from: AppInputs) => {
      const { guards } = planRepair(from, RECREATE)!;
      return guards.find(it => it.guard === 'GoneForGood')!;
    };
    const unseen = guardIn(deleted);
    expect(unseen.sentence).toContain(`kept-older and kept-${uid}`);
    expect(unseen.command).toBe('kubectl get pv');

    const { incarnations } = nextHistory({}, inputs);
    expect(guardIn({ ...deleted, incarnations }).command).toContain(
      `patch pv kept-${uid} `,
    );
  });

  it('does not bring back the data of an excluded server', () => {
    const inputs = withLostClaim('consul-persistent-healthy', {});
    const commandIn = (from: AppInputs) =>
      planRepair(from, RECREATE)!.guards.find(it => it.guard === 'GoneForGood')!
        .command;
    expect(commandIn(inputs)).toMatch(/^kubectl patch pv /);
    const after = { ...inputs, leftOut: ['left-out'] };
    expect(commandIn(after)).toBe('kubectl get pv');
    expect(planRepair(after, RECREATE)!.refusedBy).toBeUndefined();

    // The volume was released, so the next PVC would bind to it.
    const claim = {
      namespace: 'common-fixtures',
      name: 'data-consul-persistent-1',
    };
    const freed = withLostClaim('consul-persistent-healthy', { claim });
    expect(commandIn({ ...freed, leftOut: ['left-out'] })).toMatch(
      /^kubectl delete pv /,
    );
  });
});

describe('the pod of a recreated PVC', () => {
  const actionsOf = (
    inputs: AppInputs,
    repair: 'recreate-claim' | 'refresh-volume',
  ) =>
    planRepair(inputs, { repair, ordinal: 1 })!.steps.map(
      ({ action }) => action!.type,
    );

  it.each<['recreate-claim' | 'refresh-volume', AppInputs]>([
    ['recreate-claim', withLostClaim('consul-persistent-healthy')],
    ['refresh-volume', loadFixture('consul-persistent-healthy')],
  ])('is deleted by %s only if it is scheduled', (repair, inputs) => {
    // The data of a lost PVC is already gone, so nothing is saved.
    const saves = repair === 'refresh-volume' ? ['save-snapshot'] : [];
    expect(actionsOf(inputs, repair)).toEqual([
      ...saves,
      'delete-claim',
      'delete-pods',
      'await',
    ]);
    // An unscheduled pod starts as soon as the new PVC exists.
    delete inputs.pods[1].nodeName;
    expect(actionsOf(inputs, repair)).toEqual([
      ...saves,
      'delete-claim',
      'await',
    ]);
  });

  it('is kept if the PVC is recreated automatically', () => {
    const inputs = loadFixture('web-two-identities');
    inputs.claims = inputs.claims.filter((_, index) => index !== 1);
    inputs.persistentVolumes = [];
    inputs.pods[1].phase = 'Pending';
    expect(planRepair(inputs, RECREATE)!.refusedBy).toBeUndefined();
    delete inputs.pods[1].nodeName;
    const { refusedBy, guards } = planRepair(inputs, RECREATE)!;
    expect(refusedBy).toBe('Applies');
    expect(guards.at(-1)!.sentence).toBe(
      'PVC www-web-1 is recreated automatically, because web-1 is not scheduled yet.',
    );
  });
});

describe('a PVC that the pod template names', () => {
  it.each<['recreate-claim' | 'refresh-volume', AppInputs]>([
    ['recreate-claim', withLostClaim('consul-persistent-healthy')],
    ['refresh-volume', loadFixture('consul-persistent-healthy')],
  ])('is not deleted by %s', (repair, inputs) => {
    inputs.statefulSet.claimTemplates = [];
    const plan = planRepair(inputs, { repair, ordinal: 1 })!;
    expect(plan.refusedBy).toBe('Applies');
    expect(plan.guards[0].sentence).toMatch(
      /pod template names PVC \S+ directly/,
    );
  });
});
