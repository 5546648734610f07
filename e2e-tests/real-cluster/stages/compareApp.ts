import { AppUnderTest, serversOf } from '../AppUnderTest';
import { compareConsul, compareMembers } from '../compare/compareConsul';
import { compareIndexes } from '../compare/compareIndexes';
import { compareKubernetes } from '../compare/compareKubernetes';
import { compareWeb } from '../compare/compareWeb';
import { add, Comparison } from '../compare/Row';
import { Skip } from '../Report';
import { namespaceOf, refOf, Run } from '../Run';
import { Final } from '../settle';
import {
  KubernetesTruth,
  readKubernetes,
  sameInstant,
} from '../truth/KubernetesTruth';
import { ConsulTruth } from '../truth/ConsulTruth';
import { readConsul } from '../truth/readConsul';

/** Consul's servers, in the order in which they are queried. */
const SERVERS = ['consul-0', 'consul-1', 'consul-2'];

/**
 * Compares the StatefulSet, its pods and its volumes once. `holds` returns
 * whether the situation under test still exists.
 */
export async function compareObjects(
  run: Run,
  app: AppUnderTest,
  holds: (truth: KubernetesTruth) => boolean = () => true,
): Promise<Comparison> {
  const namespace = namespaceOf(run, app);
  const before = await readKubernetes(run.kubectl, namespace, app.statefulSet);
  if (!holds(before)) {
    throw new Final(
      new Skip('The situation was over before both sides agreed on it.'),
    );
  }
  const view = await run.api.app(refOf(run, app));
  const after = await readKubernetes(run.kubectl, namespace, app.statefulSet);
  if (!sameInstant(before, after)) {
    throw new Error('The objects changed while they were compared.');
  }
  return compareKubernetes(app, view, before);
}

/**
 * Returns a function that compares members and quorum with the view of
 * `servers`. Log indexes are checked against the first reading.
 */
export function memberComparison(
  run: Run,
  app: AppUnderTest,
  servers = SERVERS,
): () => Promise<Comparison> {
  const readTruth = () =>
    readConsul(run.kubectl, namespaceOf(run, app), servers);
  let first: ConsulTruth | undefined;
  return async () => {
    const before = await readTruth();
    first ??= before;
    const view = await run.api.app(refOf(run, app));
    const after = await readTruth();
    return add(compareConsul(view, before), compareIndexes(view, first, after));
  };
}

/**
 * Compares the members once, as the other servers list them while one server
 * leaves.
 *
 * @param address - the leaving server's address; its replacement has another.
 */
export async function compareLeaving(
  run: Run,
  app: AppUnderTest,
  leaving: string,
  address: string,
): Promise<Comparison> {
  const others = serversOf(app).filter(server => server !== leaving);
  const namespace = namespaceOf(run, app);
  const truth = await readConsul(run.kubectl, namespace, others);
  const line = truth.members.find(({ name }) => name === leaving);
  if (line && line.ip !== address) {
    throw new Final(new Skip('It was back before both sides agreed.'));
  }
  if (line?.statuses.every(status => status === 'alive')) {
    throw new Error(`${leaving} is alive for the others.`);
  }
  return compareMembers(await run.api.app(refOf(run, app)), truth, leaving);
}

/** One comparison of what each web server serves. */
export async function comparePages(
  run: Run,
  app: AppUnderTest,
): Promise<Comparison> {
  const view = await run.api.app(refOf(run, app));
  const total: Comparison = { fields: 0, differences: [] };
  for (const identity of view.identities) {
    const html = await run.kubectl.exec(namespaceOf(run, app), identity.name, [
      'cat',
      `${app.data.mountPath}/index.html`,
    ]);
    add(total, compareWeb(identity, html.stdout));
  }
  return total;
}
