import { AppView } from '../../model';
import { Definitions } from './OperationDefinition';
import { hasLeader } from './replicas';

function ifPodsCanStop(view: AppView): object[] {
  return view.set.replicas > 0 && hasLeader(view) ? [{}] : [];
}

/** The operations on the whole StatefulSet and its settings. */
export const SET_OPERATIONS = {
  'free-rollout': {
    description: 'Unblocks a rollout that a broken pod holds up.',
    phrase: 'unblock the rollout',
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: ({ set, identities }) =>
      set.rollout &&
      identities.some(
        it => it.state === 'needs-person' && it.pod && !it.pod.ready,
      )
        ? [{}]
        : [],
  },
  restart: {
    description: 'Replaces all pods.',
    phrase: 'restart',
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: ifPodsCanStop,
    isForServices: true,
    isRepeatable: true,
    restartsAllPods: true,
  },
  'roll-back': {
    description: 'Returns to the previous revision.',
    phrase: 'roll back to the previous revision',
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: ifPodsCanStop,
    isRollback: true,
  },
  scale: {
    description: 'Changes the number of replicas.',
    phrase: 'scale to {replicas} replicas',
    parameters: { replicas: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'discarded',
    transitions: 'replan',
    offers: ({ set }) => [{ replicas: set.replicas }],
  },
  update: {
    description: 'Changes settings of an app that the plugin created.',
    phrase: 'change settings',
    parameters: { settings: 'required' },
    permissions: ['change'],
    consent: 'by-notes',
    data: 'discarded',
    transitions: 'paced',
    offers: ({ set }) => (set.isCreated ? [{ settings: {} }] : []),
    readsAppObjects: true,
  },
  upgrade: {
    description: 'Moves Consul to another image.',
    phrase: 'upgrade Consul to {image}',
    parameters: { image: 'required' },
    permissions: ['change-repository'],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'paced',
    offers: view => {
      const pods = view.identities.flatMap(({ pod }) => pod ?? []);
      const image = (pods.find(it => it.revision === 'update') ?? pods[0])
        ?.image;
      return image && hasLeader(view) ? [{ image }] : [];
    },
    isConsulOnly: true,
    resumesRollout: true,
  },
  'renew-certificate': {
    description:
      'Reissues and reloads the server certificate of a Consul that the plugin created. It requires no leader.',
    phrase: 'renew the certificate',
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: ({ set }) =>
      set.isCreated && set.address?.scheme === 'https' ? [{}] : [],
    remedies: ['CertificateExpires', 'CertificateExpired'],
    isConsulOnly: true,
    readsAppObjects: true,
  },
  'set-schedule': {
    description:
      "Sets the schedule of a Consul's backups, of another app's snapshots, or of restore tests.",
    phrase: 'set the {scheduleOf} schedule to {schedule}',
    parameters: { schedule: 'required', scheduleOf: 'optional' },
    permissions: [],
    consent: 'none',
    data: 'kept',
    transitions: 'replan',
    offers: 'never',
    isQuiet: true,
  },
  'form-cluster': {
    description: 'Corrects `bootstrap-expect` for empty servers.',
    phrase: 'form a new, empty cluster',
    permissions: [],
    consent: 'by-notes',
    data: 'replaced',
    transitions: 'replan',
    offers: 'never',
    isConsulOnly: true,
    formsCluster: true,
  },
  finish: {
    description: 'Completes a stopped run, and removes what it left.',
    phrase: 'finish the operation',
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'paced',
    offers: 'never',
    needsNewerRole: true,
    continuesRun: true,
  },
} satisfies Definitions;
