import { loadFixture } from '../../__fixtures__';
import { underSource } from '../../__testUtils__/underSource';
import { NOT_PRUNED } from '../../common';
import { createContext } from '../createContext';
import { adviseRecreation, withPrecautions } from './adviseRecreation';

const web = source => underSource(source, loadFixture('web-two-identities'));
const adviceFor = inputs =>
  adviseRecreation(createContext(inputs), 'Delete it.');

describe('under an operator', () => {
  it('replaces the instructions with a warning', () => {
    expect(adviceFor(web('operator'))).toEqual({
      isLeftToOperator: true,
      sentence: expect.stringMatching(
        /Prometheus shop may delete .* its pods at once\. Data that is not on a PVC .* own procedure\.$/,
      ),
    });
  });

  it('names the PVCs that go with the StatefulSet', () => {
    const inputs = web('operator');
    const set = inputs.statefulSet;
    set.claimRetention.whenDeleted = 'Delete';
    expect(adviceFor(inputs).sentence).toContain(
      'deletes PVC www-web-0, www-web-1,',
    );
    expect(adviseRecreation({ set }).sentence).toContain('deletes its PVCs');
    set.claimTemplates = [];
    expect(adviceFor(inputs).sentence).not.toContain('whenDeleted');
  });
});

describe('if Argo CD may prune', () => {
  it.each([
    ['argoByLabel', 'Argo CD may', true],
    ['argoByOwnLabel', 'Argo CD may', false],
    ['argoByAnnotation', 'Argo CD may', false],
    ['label', 'If Argo CD', false],
    ['helm', 'If Argo CD', false],
  ])('protects the PVCs first: %s', (source, lead, exposesClaims) => {
    expect(adviceFor(web(source))).toEqual({
      sentence: expect.stringMatching(
        `^${lead}.*annotate pvc.*prune nothing.* Delete it.$`,
      ),
      protect: expect.stringContaining(
        'annotate pvc www-web-0 www-web-1 --overwrite argocd.argoproj.io/sync-options=Prune=false,Delete=false argocd.argoproj.io/compare-options=IgnoreExtraneous',
      ),
      exposesClaims,
    });
  });

  it('covers what a scale-down left, and no other PVC', () => {
    const inputs = web('argoByLabel');
    for (const name of ['www-web-7', 'www-web-0-replaced-v1', 'home'])
      inputs.claims.push({ ...inputs.claims[0], name, labels: {} });
    inputs.claims[0].ownerAnnotations = NOT_PRUNED;
    expect(adviceFor(inputs)).toMatchObject({
      protect: expect.stringContaining('pvc www-web-1 www-web-7 --'),
      exposesClaims: true,
    });
  });

  it('still warns for the pods if no PVC is exposed', () => {
    const inputs = web('label');
    const warning = {
      sentence: expect.stringMatching(/is deleted\. Pause .* prune nothing/),
      exposesClaims: false,
    };
    for (const it of inputs.claims) it.ownerAnnotations = NOT_PRUNED;
    expect(adviceFor(inputs)).toEqual(warning);
    const set = { ...inputs.statefulSet, claimTemplates: [] };
    expect(adviseRecreation({ set })).toEqual(warning);
  });

  it('selects unreadable PVCs by label, and never all in the namespace', () => {
    const inputs = web('label');
    inputs.freshness.find(
      it => it.resource === 'persistentvolumeclaims',
    ).state = 'forbidden';
    expect(adviceFor(inputs).protect).toContain('pvc -l app=');
    inputs.statefulSet.matchLabels = {};
    expect(adviceFor(inputs).protect).toContain("pvc '<names>'");
  });

  it.each([
    [20, 'www-web-19'],
    [21, 'pvc -l app='],
  ])('keeps the command for %d PVCs short', (length, text) => {
    const inputs = web('label');
    inputs.claims = Array.from({ length }, (_, ordinal) => ({
      ...inputs.claims[0],
      name: `www-web-${ordinal}`,
    }));
    expect(adviceFor(inputs).protect).toContain(text);
  });

  it('counts a label that only the PVCs have', () => {
    const inputs = web('helm');
    inputs.statefulSet.templateLabels = {};
    expect(adviceFor(inputs).protect).toBeDefined();
  });
});

it('asks only for a pause under Flux, and for nothing without a marker', () => {
  expect(adviceFor(web('flux'))).toEqual({
    sentence: expect.stringMatching(/^Pause the sync[^.]+\. Delete it\.$/),
  });
  expect(adviceFor(loadFixture('web-two-identities'))).toEqual({
    sentence: 'Delete it.',
  });
});

it('warns of an implied recreation under a source or a label', () => {
  const advice = source =>
    withPrecautions(createContext(web(source)), 'Add a PVC.');
  expect(advice('label')).toMatch(/^Add a PVC\. .*If Argo CD/);
  expect(advice('operator')).toMatch(/^Add a PVC\. .*own procedure/);
});
