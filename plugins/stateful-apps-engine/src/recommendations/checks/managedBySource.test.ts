import { adviceOn } from '../__testUtils__/adviceOn';
import { AppObjects } from '../__testUtils__/AppObjects';
import { change } from '../__testUtils__/change';

const { meta } = change;

function commandsFor(mark: Parameters<AppObjects['with']>[0]) {
  const app = AppObjects.load('course-3').with(mark);
  return adviceOn(app, 'ManagedBySource')!.commands;
}

describe('ManagedBySource', () => {
  it.each([
    [
      'Argo CD',
      meta('labels', { 'argocd.argoproj.io/instance': 'shop' }),
      expect.stringMatching(/^argocd app set shop .*terminate-op shop/),
    ],
    [
      'Flux',
      meta('labels', {
        'kustomize.toolkit.fluxcd.io/name': 'apps',
        'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
      }),
      'flux suspend kustomization apps -n flux-system',
    ],
  ])('has the command that pauses %s', (_, mark, command) => {
    expect(commandsFor(mark)).toEqual([command]);
  });

  it('has no command for Helm, which does not sync', () => {
    const mark = meta('annotations', { 'meta.helm.sh/release-name': 'consul' });
    expect(commandsFor(mark)).toBeUndefined();
  });
});
