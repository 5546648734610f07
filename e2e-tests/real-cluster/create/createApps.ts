import {
  requireSitesRepository,
  SITES_REPOSITORY,
} from '../cluster/prerequisites';
import { Run } from '../Run';
import { appCreated } from './appsCreated';
import { badInput } from './badInput';
import { consulGuarded } from './consulGuarded';
import { consulReadToken } from './consulReadToken';
import { consulRepairToken } from './consulRepairToken';
import { inNamespace } from './created';
import { deleted } from './deleted';
import { dryRunDone } from './dryRunDone';
import { everyCombination } from './everyCombination';
import { guardedRepaired } from './guardedRepaired';
import { healthTold } from './healthTold';
import { pagesKept } from './pagesKept';
import { renderedSame } from './renderedSame';
import { serverLeavesFirst } from './serverLeavesFirst';
import { serversReplaced } from './serversReplaced';
import { strangersRefused } from './strangersRefused';

/** Creates apps with real scaffolder tasks. */
export async function createApps(
  run: Run,
  extent: 'smoke' | 'full',
): Promise<void> {
  const { creations } = run;
  await dryRunDone(run, creations);
  if (extent === 'full') {
    await everyCombination(run, creations);
    await badInput(run, creations);
  }
  const { smoke, full } = creations;
  await appCreated(run, smoke.nginxClaims);
  await pagesKept(run, smoke.nginxClaims);
  const told = await appCreated(run, smoke.consulSecured);
  await consulGuarded(run, smoke.consulSecured, told);
  if (extent === 'full') {
    await strangersRefused(run, smoke.consulSecured);
    await serverLeavesFirst(run, smoke.consulSecured);
    await consulReadToken(run, smoke.consulSecured);
    await consulRepairToken(run, smoke.consulSecured);
    await guardedRepaired(run, smoke.consulSecured);
    for (const rendered of Object.values(creations.rendered)) {
      await renderedSame(run, rendered);
    }
  }
  await appCreated(run, smoke.consulCourse);
  await healthTold(run, creations);
  if (extent === 'full') {
    await serversReplaced(run, creations);
    const { nginxGit, nginxGenerated, ...consuls } = full;
    for (const creation of [nginxGit, nginxGenerated]) {
      if (creation === nginxGit && !SITES_REPOSITORY) {
        await run.report.check(creation.name, async () =>
          requireSitesRepository(),
        );
        continue;
      }
      await appCreated(run, creation);
      await pagesKept(run, creation);
    }
    for (const creation of Object.values(consuls)) {
      await appCreated(run, creation);
      // Deletes each app, because with all of them running other servers time
      // out.
      const set = `statefulset/${creation.ref.name}`;
      await run.kubectl.run([
        ...inNamespace(creation),
        'delete',
        '--ignore-not-found',
        set,
      ]);
    }
  }
  await deleted(run, creations);
}
