import { AgentConfigError } from './AgentConfigError';
import { ConfigTree, ConfigValue } from './ConfigTree';

/** Reads a configuration in JSON. Throws {@link AgentConfigError}. */
export function parseJson(text: string): ConfigTree {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    const short = /end of JSON|Unterminated|Expected .* (after|or) /.test(
      String(error),
    );
    throw new AgentConfigError(
      short ? 'unexpected end of JSON input' : `invalid JSON: ${error}`,
    );
  }
  const tree = asValue(value);
  if (tree instanceof Map) return tree;
  throw new AgentConfigError('a configuration is a JSON object');
}

function asValue(value: unknown): ConfigValue {
  if (Array.isArray(value)) return value.map(asValue);
  if (typeof value === 'object' && value !== null) {
    return new Map(
      Object.entries(value)
        .filter(([, inner]) => inner !== null)
        .map(([key, inner]): [string, ConfigValue] => [key, asValue(inner)]),
    );
  }
  return value as string | number | boolean;
}
