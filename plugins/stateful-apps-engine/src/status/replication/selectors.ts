import {
  DisruptionBudgetFacts,
  matchesLabels,
  ServiceFacts,
  StatefulSetFacts,
} from '../../common';
import { AssessContext } from '../context';

type Labels = Readonly<Record<string, string>>;

/** A Service without a selector selects no pod. */
export function selects({ selector }: ServiceFacts, labels: Labels): boolean {
  return (
    matchesLabels({ matchLabels: selector }, labels) &&
    Object.keys(selector).length > 0
  );
}

/** Whether a selector could match the pods, once the app has added its own labels. @internal */
export function maySelect(
  selector: Labels,
  { templateLabels }: StatefulSetFacts,
): boolean {
  return Object.keys(selector).every(
    key =>
      !Object.hasOwn(templateLabels, key) ||
      templateLabels[key] === selector[key],
  );
}

/** The governing Service, and all others that were collected. */
export function servicesOf({ inputs }: AssessContext): ServiceFacts[] {
  return [inputs.service ?? [], inputs.services ?? []].flat();
}

/** The PodDisruptionBudgets that cover a pod of the app, or would cover a new one. */
export function coveringBudgets({
  inputs,
  set,
}: AssessContext): DisruptionBudgetFacts[] {
  const labels = [set.templateLabels, ...inputs.pods.map(it => it.labels)];
  return inputs.disruptionBudgets.filter(budget =>
    labels.some(it => matchesLabels(budget, it)),
  );
}

/** Zalando's operator protects its primary with this PDB, and moves the primary once its node is cordoned. */
export function isOperatorBudget({
  matchLabels,
}: DisruptionBudgetFacts): boolean {
  return ['master', 'primary'].includes(matchLabels['spilo-role']);
}
