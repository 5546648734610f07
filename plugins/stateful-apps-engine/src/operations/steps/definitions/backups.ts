import { acceptedLossPatch } from '../writes/requests';
import { EXEC } from './permissions';
import { none, OUTSIDE_KUBERNETES, StepDefinitions } from './StepDefinition';

/** The steps that save and restore Consul's data. */
export const BACKUP_STEPS = {
  'save-data': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isTransfer: true,
    rbac: EXEC,
  },
  'save-snapshot': {
    ...OUTSIDE_KUBERNETES,
    change: 'none',
    isTransfer: true,
    rbac: EXEC,
  },
  'take-backup': {
    ...OUTSIDE_KUBERNETES,
    change: 'none',
    isTransfer: true,
    rbac: [],
  },
  'safety-backup': {
    ...OUTSIDE_KUBERNETES,
    change: 'none',
    isTransfer: true,
    rbac: [],
  },
  'restore-snapshot': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isTransfer: true,
    rbac: [...EXEC, 'get pods/proxy'],
  },
  'check-restore': {
    ...OUTSIDE_KUBERNETES,
    change: 'none',
    isTransfer: true,
    rbac: [...EXEC, 'get pods/proxy'],
  },
  'restore-backup': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isTransfer: true,
    disturbs: [],
    rbac: [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  },
  'restore-keys': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isTransfer: true,
    disturbs: [],
    rbac: [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  },
  'release-locks': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    rbac: ['update pods/proxy'],
  },
  'reconcile-nodes': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    rbac: [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  },
  'verify-restore': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isTransfer: true,
    rbac: EXEC,
  },
  'accept-loss': {
    change: 'confirmed',
    rbac: ['patch statefulsets'],
    effects: none,
    writes: (_, { context: { set, inputs } }) => [
      {
        request: acceptedLossPatch(set.name, inputs.now),
        toleratedBy: 'all',
        ifRejected: 'The data is restored, but a data loss status stays.',
      },
    ],
  },
} satisfies Partial<StepDefinitions>;
