import { SeededRandom } from '../clock/SeededRandom';
import { VirtualClock } from '../clock/VirtualClock';
import { asComponent } from './asComponent';
import { DefaultObjectStore } from './DefaultObjectStore';

const START = Date.parse('2026-01-01T00:00:00Z');

describe('asComponent', () => {
  const clock = VirtualClock.create(START);
  const store = DefaultObjectStore.create(clock, SeededRandom.create(1));
  const controller = asComponent(store, clock, 'kube-controller-manager');
  const entry = {
    manager: 'someone',
    operation: 'Apply',
    apiVersion: 'v1',
    fieldsType: 'FieldsV1',
    fieldsV1: { 'f:spec': { 'f:volumeName': {} } },
  };

  function create(name: string, managedFields?: object[]) {
    store.create('persistentvolumeclaims', {
      metadata: { name, namespace: 'course', managedFields } as any,
      spec: { accessModes: ['ReadWriteOnce'], volumeName: 'old' },
    });
  }
  const change = (name: string) =>
    controller.update('persistentvolumeclaims', 'course', name, draft => {
      draft.spec.volumeName = 'new';
      draft.status.phase = 'Bound';
    });

  it('records what it changes as its own', () => {
    create('made', [entry]);
    expect(change('made').metadata.managedFields).toEqual([
      {
        manager: 'kube-controller-manager',
        operation: 'Update',
        apiVersion: 'v1',
        time: '2026-01-01T00:00:00Z',
        fieldsType: 'FieldsV1',
        fieldsV1: { 'f:spec': { 'f:volumeName': {} } },
      },
      {
        manager: 'kube-controller-manager',
        operation: 'Update',
        apiVersion: 'v1',
        time: '2026-01-01T00:00:00Z',
        fieldsType: 'FieldsV1',
        fieldsV1: { 'f:status': { 'f:phase': {} } },
        subresource: 'status',
      },
    ]);
  });

  it('records nothing about objects without managers', () => {
    create('own');
    expect(change('own').metadata.managedFields).toBeUndefined();
  });
});
