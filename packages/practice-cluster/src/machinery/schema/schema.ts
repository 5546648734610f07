import { resourceByName } from '../resourceByName';
import { Field, FieldType, Struct } from './FieldType';
import { parseTypes } from './parseTypes';
import { CORE_TYPES } from './types/coreTypes';
import { GROUP_TYPES } from './types/groupTypes';
import { META_TYPES } from './types/metaTypes';
import { POD_TYPES } from './types/podTypes';
import { REVIEW_TYPES } from './types/reviewTypes';
import { VOLUME_TYPES } from './types/volumeTypes';

const STRUCTS = parseTypes(
  META_TYPES +
    CORE_TYPES +
    POD_TYPES +
    VOLUME_TYPES +
    GROUP_TYPES +
    REVIEW_TYPES,
);

/**
 * The types of all objects served: fields, what lists are told apart by, what
 * has one owner. They are those of Kubernetes 1.34's own OpenAPI.
 */
export const schema = {
  /** The type of the objects of a resource. */
  ofResource(resource: string): FieldType {
    return schema.ofKind(resourceByName(resource).kind);
  },

  ofKind(kind: string): FieldType {
    return { is: 'struct', name: kind, atomic: false };
  },

  /** The fields of a struct. Throws if there is none of this name. */
  struct(name: string): Struct {
    const struct = STRUCTS.get(name);
    if (!struct) throw new Error(`No such type: ${name}`);
    return struct;
  },

  /** A field of a struct; `undefined` if there is no such field. */
  field(type: FieldType, name: string): Field | undefined {
    return type.is === 'struct'
      ? schema.struct(type.name).get(name)
      : undefined;
  },

  /**
   * The type of a field or, in a map, of an entry; `undefined` if a struct has
   * no such field.
   */
  child(type: FieldType, name: string): FieldType | undefined {
    return type.is === 'map' ? type.values : schema.field(type, name)?.type;
  },
};
