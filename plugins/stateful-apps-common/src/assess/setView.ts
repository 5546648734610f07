import { matchesLabels } from '../labels/matchesLabels';
import { SetView } from '../model';
import { AssessContext } from './context/AssessContext';
import { hasData } from './context/hasData';
import { Rollout } from './rollout';
import { apartView } from './places/apartView';

function headlessState(context: AssessContext): SetView['serviceHeadless'] {
  if (!hasData(context, 'services')) return 'unknown';
  const { service } = context.inputs;
  if (!service) return 'missing';
  return service.headless ? 'yes' : 'no';
}

/** The StatefulSet as a whole. @internal */
export function setView(context: AssessContext, rollout: Rollout): SetView {
  const { set, inputs } = context;
  const view: SetView = {
    replicas: set.replicas,
    readyReplicas: set.status.readyReplicas,
    startOrdinal: set.startOrdinal,
    service: set.serviceName,
    serviceHeadless: headlessState(context),
    budgets: inputs.disruptionBudgets
      .filter(budget => matchesLabels(budget, set.templateLabels))
      .map(budget => ({
        name: budget.name,
        disruptionsAllowed: budget.disruptionsAllowed,
      })),
  };
  const { podManagementPolicy, updateStrategy } = set;
  if (podManagementPolicy === 'Parallel') {
    view.podManagementPolicy = podManagementPolicy;
  }
  if (updateStrategy === 'OnDelete') view.updateStrategy = updateStrategy;
  if (set.partition > 0) view.partition = set.partition;
  if (Object.values(set.claimRetention).includes('Delete')) {
    view.claimRetention = { ...set.claimRetention };
  }
  const { currentRevision, updateRevision } = set.status;
  if (currentRevision) view.currentRevision = currentRevision;
  if (updateRevision && updateRevision !== currentRevision) {
    view.updateRevision = updateRevision;
  }
  if (rollout.sentence) view.rollout = rollout.sentence;
  const apart = apartView(context);
  if (apart) view.apart = apart;
  return view;
}
