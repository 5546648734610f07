import { FieldSet } from './FieldSet';

/** A field manager and the fields that it owns. */
export interface Manager {
  name: string;
  operation: 'Apply' | 'Update';
  /** Of the object as it was written. */
  apiVersion: string;
  subresource?: string;
  /** RFC 3339. */
  time?: string;
  fields: FieldSet;
}
