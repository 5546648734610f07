import { ConfigTree, ConfigValue } from './ConfigTree';

/**
 * Reads settings of a merged configuration whose kinds have been checked, by
 * paths such as `acl.tokens.agent`.
 */
export class SettingReader {
  constructor(private readonly tree: ConfigTree) {}

  text(path: string): string | undefined {
    const value = this.find(path);
    return typeof value === 'string' && value !== '' ? value : undefined;
  }

  flag(path: string): boolean | undefined {
    const value = this.find(path);
    return typeof value === 'boolean' ? value : undefined;
  }

  number(path: string): number | undefined {
    const value = this.find(path);
    return typeof value === 'number' ? value : undefined;
  }

  texts(path: string): string[] {
    return [this.find(path) ?? []].flat().map(String);
  }

  private find(path: string): ConfigValue | undefined {
    let value: ConfigValue | undefined = this.tree;
    for (const key of path.split('.')) {
      value = value instanceof Map ? value.get(key) : undefined;
    }
    return value;
  }
}
