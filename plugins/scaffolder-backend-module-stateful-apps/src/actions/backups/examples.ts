import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { createExample } from '../createExample';

const app = { cluster: 'practice', namespace: 'course', name: 'consul' };

export const backupExamples: TemplateExample[] = [
  createExample('Back up a Consul cluster', {
    action: 'stateful-apps:consul:backup',
    id: 'backup',
    name: 'Back up Consul',
    input: app,
  }),
];

export const rehearseExamples: TemplateExample[] = [
  createExample('Check that the newest backup can be restored', {
    action: 'stateful-apps:consul:rehearse',
    id: 'rehearse',
    name: 'Rehearse a restore',
    input: app,
  }),
];

export const restoreTestExamples: TemplateExample[] = [
  createExample('Prove the newest snapshot of a database before a migration', {
    action: 'stateful-apps:restore-test',
    id: 'test',
    name: 'Test the restore',
    input: { ...app, name: 'postgres', requireDatabase: true },
  }),
];

export const restoreExamples: TemplateExample[] = [
  createExample('Restore the last backup, after an operator approves', {
    action: 'stateful-apps:consul:restore',
    id: 'restore',
    name: 'Restore Consul',
    input: app,
  }),
  createExample('Restore only the keys under a prefix from a given backup', {
    action: 'stateful-apps:consul:restore',
    id: 'restore',
    name: 'Restore the configuration keys',
    input: {
      ...app,
      backup: '20261122T100000Z-3f9a1c5e7b20',
      prefix: 'config/',
    },
  }),
];
