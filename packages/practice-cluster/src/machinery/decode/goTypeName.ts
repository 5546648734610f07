import { FieldType } from '../schema/FieldType';

const SCALARS = new Map<string, string>([
  ['bytes', '[]uint8'],
  ['float', 'float64'],
  ['quantity', 'resource.Quantity'],
  ['intOrString', 'intstr.IntOrString'],
  ['time', 'v1.Time'],
  ['microTime', 'v1.MicroTime'],
  ['any', 'interface {}'],
]);

/** A type as the API's decoder names it. */
export function goTypeName(type: FieldType): string {
  switch (type.is) {
    case 'scalar':
      return SCALARS.get(type.name) ?? type.name;
    case 'struct':
      return `v1.${type.name}`;
    case 'map':
      return `map[string]${goTypeName(type.values)}`;
    default:
      return `[]${goTypeName(type.items)}`;
  }
}
