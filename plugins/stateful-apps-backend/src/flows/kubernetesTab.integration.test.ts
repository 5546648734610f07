import { DEFAULT_OBJECTS } from '@backstage/plugin-kubernetes-backend';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';

describe("the Kubernetes plugin's own tab", () => {
  let cluster: PracticeCluster;

  beforeAll(async () => {
    cluster = await startPracticeCluster({ settled: false });
  });
  afterAll(() => cluster.close());

  it('may list every resource that it requests from the practice cluster', async () => {
    const headers = { Authorization: `Bearer ${cluster.tokens.read}` };
    const answers = await Promise.all(
      DEFAULT_OBJECTS.map(async ({ group, apiVersion, plural }) => {
        const path = `${group ? `apis/${group}` : 'api'}/${apiVersion}`;
        const url = `${cluster.url}/${path}/${plural}`;
        const { status } = await fetch(url, { headers });
        return [plural, status];
      }),
    );
    expect(answers).toEqual(DEFAULT_OBJECTS.map(({ plural }) => [plural, 200]));
  });
});
