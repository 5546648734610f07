import { Clock, ObjectStore } from '../types';
import { updateManagedFields } from './fields/updateManagedFields';
import { formatTime } from './formatTime';

/**
 * Wraps the store for one cluster component. If an object has field managers,
 * the component's changes are recorded under its name. Objects that the cluster
 * creates itself have no managers.
 */
export function asComponent(
  store: ObjectStore,
  clock: Clock,
  manager: string,
): ObjectStore {
  return {
    get: store.get.bind(store),
    list: store.list.bind(store),
    create: store.create.bind(store),
    delete: store.delete.bind(store),
    remove: store.remove.bind(store),
    subscribe: store.subscribe.bind(store),
    get resourceVersion() {
      return store.resourceVersion;
    },
    update(resource, namespace, name, change, expect, options) {
      const before = store.get(resource, namespace, name);
      const track: typeof change = draft => {
        change(draft);
        if (!before?.metadata.managedFields) return;
        const origin = { resource, manager, time: formatTime(clock.now()) };
        updateManagedFields(origin, draft, before);
        updateManagedFields({ ...origin, subresource: 'status' }, draft, {
          ...draft,
          status: before.status,
        });
      };
      return store.update(resource, namespace, name, track, expect, options);
    },
  };
}
