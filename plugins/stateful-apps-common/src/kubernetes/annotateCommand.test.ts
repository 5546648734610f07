import { annotateCommand } from './annotateCommand';

describe('annotateCommand', () => {
  it.each([
    [{ labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps' } }, true],
    [{ source: { tool: 'Flux' } }, true],
    [{ source: { tool: 'Helm' } }, false],
  ])('for %j has the field manager that Flux respects: %s', (set, has) => {
    expect(
      annotateCommand(
        { namespace: 'shop', name: 'db', ...set },
        'a=b',
      ).includes('--field-manager=flux-client-side-apply'),
    ).toBe(has);
  });
});
