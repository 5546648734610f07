import { NAME } from './columns';
import { TableDefinition } from './TableDefinition';

/** What Kubernetes shows of a resource that has no columns of its own. */
export const PLAIN_TABLE: TableDefinition = {
  columns: [NAME, { name: 'Created At', type: 'date' }],
  cells: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
};
