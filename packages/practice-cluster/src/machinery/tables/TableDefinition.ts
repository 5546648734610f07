import { KubeObject } from '../../types';

export interface TableColumn {
  name: string;
  /** Default: `string`. */
  type?: 'integer' | 'boolean' | 'date';
  /** `name` for the column that names the object. */
  format?: 'name';
  /** 1 for columns that `-o wide` adds. */
  priority?: 0 | 1;
}

/** The columns of one resource, and the cells of one object. */
export interface TableDefinition {
  columns: TableColumn[];
  /** `now`: milliseconds, for ages. */
  cells(object: KubeObject, now: number): unknown[];
}
