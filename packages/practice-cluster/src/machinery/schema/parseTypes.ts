import { Field, FieldType, ScalarName, Struct } from './FieldType';

const SCALARS: readonly string[] = [
  'string',
  'bool',
  'int32',
  'int64',
  'float',
  'bytes',
  'quantity',
  'intOrString',
  'time',
  'microTime',
  'any',
] satisfies ScalarName[];

/**
 * Reads the notation in which the types of the API are written here. A struct
 * is a line with its name, followed by indented `field type` pairs:
 *
 * - `[T]` a list with one owner, `[T]@` a set, `[T]@a+b` a list whose entries
 *   are told apart by their fields `a` and `b`;
 * - `{T}` a map from strings; `!` behind a struct or a map: it has one owner;
 * - `~` behind a type: the field is there, empty, also where nothing is said of it;
 * - `=V` behind a scalar: what stands for it in keys where it is left out.
 */
export function parseTypes(text: string): Map<string, Struct> {
  const structs = new Map<string, Struct>();
  for (const paragraph of text.trim().split(/\n(?=\S)/)) {
    const [name, ...lines] = paragraph.split('\n');
    const fields = lines.join(' ').split(',');
    structs.set(
      name,
      new Map(
        fields.map(field => {
          const [key, type] = field.trim().split(' ');
          return [key, parseField(type)];
        }),
      ),
    );
  }
  return structs;
}

function parseField(text: string): Field {
  const [type, standIn] = text.split('=');
  return {
    type: parseType(type.replace(/~$/, '')),
    alwaysThere: type.endsWith('~'),
    ...(standIn ? { default: standIn } : {}),
  };
}

function parseType(text: string): FieldType {
  const list = /^\[(.+)\](@?)([\w+]*)$/.exec(text);
  if (list) {
    const [, items, associative, keys] = list;
    return {
      is: 'list',
      items: parseType(items),
      kind: associative ? (keys && 'map') || 'set' : 'atomic',
      keys: keys ? keys.split('+') : [],
    };
  }
  const atomic = text.endsWith('!');
  const name = atomic ? text.slice(0, -1) : text;
  if (name.startsWith('{')) {
    return { is: 'map', values: parseType(name.slice(1, -1)), atomic };
  }
  return SCALARS.includes(name)
    ? { is: 'scalar', name: name as ScalarName }
    : { is: 'struct', name, atomic };
}
