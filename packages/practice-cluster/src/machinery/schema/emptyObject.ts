import { FieldType } from './FieldType';
import { schema } from './schema';

/** An object of the resource with only its `alwaysThere` fields. */
export function emptyObject(resource: string): Record<string, unknown> {
  return emptyStruct(schema.ofResource(resource));
}

function emptyStruct(type: FieldType): any {
  if (type.is !== 'struct') return null;
  return Object.fromEntries(
    [...schema.struct(type.name)]
      .filter(([, field]) => field.alwaysThere)
      .map(([name, field]) => [name, emptyStruct(field.type)]),
  );
}
