import { AppUnderTest } from '../AppUnderTest';
import { compareUsage } from '../compare/compareUsage';
import { add, Comparison } from '../compare/Row';
import { namespaceOf, refOf, Run } from '../Run';
import { agree } from '../settle';
import { KubernetesTruth, readKubernetes } from '../truth/KubernetesTruth';
import { readUsage } from '../truth/readUsage';

/**
 * Checks the usage of the data volumes. Kubelets are polled once a minute while
 * the app has a viewer.
 */
export async function diskUse(run: Run, app: AppUnderTest): Promise<void> {
  // Kubelets report no usage for a path outside any volume.
  if (app.data.source === 'container') return;
  await run.report.check(`${app.title}: disk use`, () =>
    agree(240_000, async () => {
      const truth = await readKubernetes(
        run.kubectl,
        namespaceOf(run, app),
        app.statefulSet,
      );
      const { identities, usageUnknown } = await run.api.app(refOf(run, app));
      if (usageUnknown) throw new Error(usageUnknown);
      const total: Comparison = { fields: 0, differences: [] };
      for (const { name, volumes } of identities) {
        const usage = await readUsage(run.kubectl, truth.pods.get(name)!);
        const ours = volumes.find(volume => volume.name === app.data.name);
        const theirs = usage.get(app.data.name);
        if (ours && !theirs && isHostPath(truth, `${app.data.name}-${name}`)) {
          if (ours.usedBytes !== undefined)
            throw new Error(
              `${name}: ${app.data.name} is not measured, but shows usage.`,
            );
          total.fields += 1;
          continue;
        }
        if (!ours || !theirs) {
          throw new Error(`${name}: no kubelet tells of ${app.data.name}.`);
        }
        add(total, compareUsage(`${name} ${app.data.name}`, ours, theirs));
      }
      return total;
    }),
  );
}

/** Kubelets do not measure `hostPath` volumes, which kind provisions. */
function isHostPath(
  { claims, volumes }: KubernetesTruth,
  claim: string,
): boolean {
  return Boolean(
    volumes.get(claims.get(claim)?.spec.volumeName)?.spec.hostPath,
  );
}
