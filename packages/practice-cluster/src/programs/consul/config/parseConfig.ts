import { AgentConfigError } from './AgentConfigError';
import { checkConfig } from './checkConfig';
import { ConfigTree } from './ConfigTree';
import { parseHcl } from './parseHcl';
import { parseJson } from './parseJson';

/** One configuration; errors begin with the `name` it goes by. Throws {@link AgentConfigError}. */
export function parseConfig(
  name: string,
  isJson: boolean,
  text: string,
): ConfigTree {
  try {
    const tree = isJson ? parseJson(text) : parseHcl(text);
    checkConfig(tree);
    return tree;
  } catch (error) {
    if (!(error instanceof AgentConfigError)) throw error;
    throw new AgentConfigError(`failed to parse ${name}: ${error.message}`);
  }
}
