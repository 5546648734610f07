import { buildApp } from '@stateful-apps/backstage-plugin-common';
import { createCases } from '@stateful-apps/engine/testUtils';
import { stringify } from 'yaml';
import { Run } from '../Run';
import { Creations } from './creations';

/**
 * The API server accepts the manifests of all pairwise option combinations.
 * Nothing is written.
 */
export async function everyCombination(
  run: Run,
  creations: Creations,
): Promise<void> {
  await run.report.check(
    'all options, pairwise: the API server takes the manifests',
    async () => {
      let objects = 0;
      const requests = createCases(creations.dryRun.ref);
      for (const request of requests) {
        const manifests = buildApp(request).objects;
        const { code, stderr } = await run.kubectl.try(
          ['apply', '--dry-run=server', '--validate=strict', '--filename', '-'],
          { input: manifests.map(object => stringify(object)).join('---\n') },
        );
        if (code !== 0) {
          throw new Error(`${JSON.stringify(request.options)}: ${stderr}`);
        }
        objects += manifests.length;
      }
      return `${requests.length} apps, ${objects} objects`;
    },
  );
}
