import { loadFixture } from '../../../__fixtures__';
import { withSnapshots } from '../../../repair/__testUtils__/withSnapshots';
import { assessApp } from '../../assessApp';

it('offers the newest snapshot from before a page was lost', () => {
  const inputs = loadFixture('web-same-page');
  const at = (hours: number) =>
    new Date(Date.parse(inputs.now) + hours * 3_600_000).toISOString();
  Object.assign(inputs.probes.get(inputs.pods[1].uid)!, { status: 403 });
  for (const claim of inputs.claims) claim.creationTimestamp = at(-9);
  const { items } = withSnapshots(inputs).snapshots!;
  inputs.snapshots!.items = Object.entries({
    old: -3,
    good: -2,
    bad: -0.5,
  }).flatMap(([set, hours]) =>
    items.map(it => ({
      ...it,
      set,
      name: `${it.claim}-${set}`,
      takenAt: at(hours),
    })),
  );
  const previous = assessApp(inputs, 1);
  previous.identities[1].since = at(-1);

  const { verdict } = assessApp({ ...inputs, previous }, 2);

  expect(verdict.next?.requests).toEqual([
    { repair: 'restore-volumes', snapshot: 'good', ordinal: 1 },
  ]);
});

describe('replicas that serve the same page', () => {
  function reasons(change: (inputs: ReturnType<typeof loadFixture>) => void) {
    const inputs = loadFixture('web-same-page');
    change(inputs);
    return assessApp(inputs, 1).identities.map(({ reason }) => reason);
  }

  it('require action if each has its own PVC', () => {
    expect(reasons(() => {})).toEqual(['SamePage', 'SamePage']);
  });

  it('are healthy if they share a PVC', () => {
    const together = reasons(({ statefulSet, pods }) => {
      statefulSet.claimTemplates = [];
      for (const { volumes } of pods) {
        const pages = volumes.find(({ name }) => name === 'www')!;
        pages.claimName = 'www-web-same-0';
      }
    });
    expect(together).toEqual(['Healthy', 'Healthy']);
  });
});
