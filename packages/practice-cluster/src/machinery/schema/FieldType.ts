/** Names of the values that have no fields. */
export type ScalarName =
  | 'string'
  | 'bool'
  | 'int32'
  | 'int64'
  | 'float'
  | 'bytes'
  | 'quantity'
  | 'intOrString'
  | 'time'
  | 'microTime'
  | 'any';

/**
 * The type of a field, with what server-side apply has to know of it. What is
 * `atomic` has one owner as a whole.
 */
export type FieldType =
  | { is: 'scalar'; name: ScalarName }
  | { is: 'struct'; name: string; atomic: boolean }
  | { is: 'map'; values: FieldType; atomic: boolean }
  | {
      is: 'list';
      items: FieldType;
      /** `set`: of plain values; `map`: entries are told apart by `keys`. */
      kind: 'atomic' | 'set' | 'map';
      keys: string[];
    };

export interface Field {
  type: FieldType;
  /** The value used in list keys if the field is omitted. */
  default?: string;
  /** Whether the field is present, but empty, even if it was omitted. */
  alwaysThere: boolean;
}

/** The fields of a struct by their names. */
export type Struct = ReadonlyMap<string, Field>;
