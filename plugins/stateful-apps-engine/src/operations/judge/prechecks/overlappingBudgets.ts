import {
  DisruptionBudgetFacts,
  matchesLabels,
  shellCommand,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { isReady } from '../../../status/identityState';

function countOf(limit: string, pods: number): number {
  const value = parseInt(limit, 10);
  return limit.endsWith('%') ? Math.ceil((pods * value) / 100) : value;
}

/**
 * The disruptions that one of a pod's several PDBs allows. For each change of that
 * pod, Kubernetes updates an arbitrary one of them, so a status can stay wrong
 * indefinitely. It decides only as far as the PDB covers pods that are not watched here.
 */
export function recountBudget(
  { set, inputs }: AssessContext,
  budget: DisruptionBudgetFacts,
): number {
  const {
    expectedPods,
    minAvailable = '100%',
    maxUnavailable,
    disruptionsAllowed,
  } = budget;
  if (!expectedPods || budget.isHeld) return disruptionsAllowed;
  const pods = Math.max(expectedPods, set.replicas);
  const desired = maxUnavailable
    ? pods - countOf(maxUnavailable, pods)
    : countOf(minAvailable, pods);
  const [own, ofSiblings] = [
    inputs.pods.filter(it => isReady(it) && !it.deletionTimestamp),
    (inputs.siblings ?? []).flatMap(it => it.ready),
  ].map(ready => ready.filter(it => matchesLabels(budget, it.labels)).length);
  const atLeast = own + ofSiblings - desired;
  const atMost = own + (pods - set.replicas) - desired;
  return Math.max(0, Math.min(Math.max(disruptionsAllowed, atLeast), atMost));
}

/** How to rule out an outdated status. Any change of a PDB makes Kubernetes count again. */
export function refreshHint({
  namespace,
  name,
}: DisruptionBudgetFacts): string {
  const command = shellCommand`kubectl -n ${namespace} annotate pdb ${name} --overwrite refreshed-at=$(date +%s)`;
  return ` If all are ready, its status is outdated, because another PDB covers the same pods. Refresh it: \`${command}\`.`;
}

function selectorOf({
  matchLabels,
  matchExpressions = [],
}: DisruptionBudgetFacts): string {
  return [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(
      ({ key, operator, values }) =>
        ({
          In: `${key} in (${values})`,
          NotIn: `${key} notin (${values})`,
          Exists: key,
          DoesNotExist: `!${key}`,
        })[operator],
    ),
  ].join();
}

/** One line per pod, which is exactly `True` if it is ready and not terminating. */
const READINESS =
  'jsonpath={range .items[*]}{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}';

/** A command that fails unless a PDB has a ready pod to spare. */
export function budgetCheck(budget: DisruptionBudgetFacts): string {
  const { namespace, name } = budget;
  const ready = shellCommand`kubectl -n ${namespace} get pods ${`--selector=${selectorOf(budget)}`} -o ${READINESS} | grep -cx True`;
  const desired = shellCommand`kubectl -n ${namespace} get pdb ${name} -o ${'jsonpath={.status.desiredHealthy}'}`;
  return `[ "$(${ready})" -gt "$(${desired})" ]`;
}
