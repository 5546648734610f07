import { ANNOTATION_FIELD_MANAGERS } from '../../../common';
import { ordinalsOf } from '../effects';
import { selectorPatch } from '../writes/requests';
import { EXEC } from './permissions';
import { none, OUTSIDE_KUBERNETES, StepDefinitions } from './StepDefinition';

/** The repair role cannot get a Service, so the dry run has the annotation without its entries. */
const UNKNOWN_MANAGERS = { [ANNOTATION_FIELD_MANAGERS]: '[]' };

/** The steps that act on Consul's servers and clients. */
export const CONSUL_STEPS = {
  'recover-peers': {
    change: 'confirmed',
    rbac: EXEC,
    effects: ({ servers }, context) => [
      {
        type: 'starts-pods',
        ordinals: ordinalsOf(context, servers),
        isInPlace: true,
      },
    ],
    writes: none,
  },
  'hold-clients': {
    change: 'confirmed',
    rollback: 'release-clients',
    rbac: ['patch services'],
    effects: none,
    writes: ({ services }) =>
      services.map(name => ({
        request: selectorPatch(name, true, UNKNOWN_MANAGERS),
      })),
  },
  'release-clients': {
    change: 'confirmed',
    rbac: ['patch services'],
    effects: none,
    writes: ({ services }) =>
      services.map(name => ({
        request: selectorPatch(name, false),
        toleratedBy: 'all',
      })),
  },
  'mend-catalog': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isDeferrable: true,
    acl: ['node:read', 'node:write'],
    rbac: ['get pods/proxy', 'update pods/proxy'],
  },
  'reconnect-clients': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    rbac: ['get pods/proxy', 'update pods/proxy'],
  },
  'remove-peer': {
    ...OUTSIDE_KUBERNETES,
    change: 'observed',
    disturbs: ['GhostPeer'],
    acl: ['operator:write'],
    rbac: EXEC,
  },
  'force-leave': {
    ...OUTSIDE_KUBERNETES,
    change: 'observed',
    acl: ['operator:write'],
    rbac: EXEC,
  },
  'transfer-leader': {
    ...OUTSIDE_KUBERNETES,
    change: 'observed',
    acl: ['operator:write'],
    rbac: EXEC,
  },
  'reload-certificate': {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    rbac: EXEC,
  },
  verify: {
    ...OUTSIDE_KUBERNETES,
    change: 'confirmed',
    isDeferrable: true,
    acl: ['key:read', 'key:write'],
    rbac: [...EXEC, 'get pods/proxy'],
  },
} satisfies Partial<StepDefinitions>;
