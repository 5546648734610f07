interface Level {
  /** Includes the dot or bracket that separates it from its parent. */
  path: string;
  /** Names seen so far; `undefined` in a list. */
  names?: Set<string>;
  index: number;
  name: string;
}

const TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\],:]/gs;

/**
 * The paths of duplicate fields in valid JSON, such as
 * `spec.containers[0].image`. `JSON.parse` silently keeps the last value.
 */
export function findDuplicateFields(json: string): Set<string> {
  const duplicates = new Set<string>();
  const levels: Level[] = [];
  let isName = false;
  for (const [token] of json.matchAll(TOKEN)) {
    const level = levels.at(-1);
    switch (token) {
      case '{':
      case '[':
        levels.push({
          path: level ? pathIn(level) : '',
          index: 0,
          name: '',
          ...(token === '{' ? { names: new Set() } : {}),
        });
        isName = token === '{';
        break;
      case '}':
      case ']':
        levels.pop();
        isName = false;
        break;
      case ',':
        if (level) level.index += 1;
        isName = level?.names !== undefined;
        break;
      case ':':
        isName = false;
        break;
      default:
        if (!isName || !level?.names) break;
        level.name = JSON.parse(token);
        if (level.names.has(level.name)) duplicates.add(pathIn(level));
        level.names.add(level.name);
    }
  }
  return duplicates;
}

function pathIn({ path, names, name, index }: Level): string {
  if (!names) return `${path}[${index}]`;
  return path ? `${path}.${name}` : name;
}
