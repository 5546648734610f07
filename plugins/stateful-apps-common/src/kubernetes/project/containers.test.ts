import { projectContainers } from './containers';

describe('projectContainers', () => {
  it('distinguishes a sidecar from an ordinary init container', () => {
    const spec = {
      initContainers: [
        { name: 'fill' },
        { name: 'proxy', restartPolicy: 'Always' },
      ],
      containers: [{ name: 'main', restartPolicy: 'Always' }],
    };
    const sidecars = projectContainers(spec, {}).filter(it => it.sidecar);
    expect(sidecars).toMatchObject([{ name: 'proxy', init: true }]);
  });
});
