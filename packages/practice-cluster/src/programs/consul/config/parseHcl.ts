import { AgentConfigError } from './AgentConfigError';
import { ConfigTree, ConfigValue } from './ConfigTree';

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '"': '"',
  '\\': '\\',
};

class Parser {
  private at = 0;

  constructor(private readonly text: string) {}

  parse(): ConfigTree {
    const tree = this.entries();
    if (this.at < this.text.length) this.refuse('expected: IDENT | STRING');
    return tree;
  }

  /** `key = value` and `key { ... }`; repeated blocks are merged. */
  private entries(): ConfigTree {
    const tree: ConfigTree = new Map();
    for (;;) {
      this.skip();
      if (this.at >= this.text.length || this.text[this.at] === '}') {
        return tree;
      }
      const key = this.key();
      const value = this.entry(key);
      const before = tree.get(key);
      tree.set(
        key,
        before instanceof Map && value instanceof Map
          ? new Map([...before, ...value])
          : value,
      );
    }
  }

  private key(): string {
    if (this.text[this.at] === '"') return this.string();
    const name = this.match(/[A-Za-z_][A-Za-z0-9_.-]*/y);
    return name ?? this.refuse('expected: IDENT | STRING');
  }

  private entry(key: string): ConfigValue {
    this.skip();
    if (this.text[this.at] === '{') return this.block();
    if (this.text[this.at] !== '=') {
      this.refuse(
        `key '${key}' expected start of object ('{') or assignment ('=')`,
      );
    }
    this.at += 1;
    this.skip();
    return this.value();
  }

  private value(): ConfigValue {
    const next = this.text[this.at];
    if (next === '"') return this.string();
    if (next === '{') return this.block();
    if (next === '[') return this.list();
    const word = this.match(/[A-Za-z0-9_.+-]+/y) ?? '';
    if (word === 'true' || word === 'false') return word === 'true';
    const number = Number(word);
    if (word === '' || Number.isNaN(number)) {
      this.refuse(`Unknown token: ${word || next || 'EOF'}`);
    }
    return number;
  }

  private block(): ConfigTree {
    this.at += 1;
    const tree = this.entries();
    if (this.text[this.at] !== '}')
      this.refuse('object expected closing RBRACE');
    this.at += 1;
    return tree;
  }

  private list(): ConfigValue[] {
    const values: ConfigValue[] = [];
    this.at += 1;
    for (;;) {
      this.skip();
      if (this.text[this.at] === ']') {
        this.at += 1;
        return values;
      }
      if (this.at >= this.text.length)
        this.refuse('list expected closing RBRACK');
      values.push(this.value());
      this.skip();
      if (this.text[this.at] === ',') this.at += 1;
    }
  }

  private string(): string {
    let text = '';
    for (this.at += 1; this.text[this.at] !== '"'; this.at += 1) {
      if (this.at >= this.text.length || this.text[this.at] === '\n') {
        this.refuse('literal not terminated');
      }
      if (this.text[this.at] === '\\') {
        this.at += 1;
        const escaped = ESCAPES[this.text[this.at]];
        if (escaped === undefined) this.refuse('illegal char escape');
        text += escaped;
      } else {
        text += this.text[this.at];
      }
    }
    this.at += 1;
    return text;
  }

  private skip() {
    while (this.match(/\s+|#[^\n]*|\/\/[^\n]*|\/\*[\s\S]*?\*\//y)) {
      // The loop condition does the skipping.
    }
  }

  private match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private refuse(why: string): never {
    const lines = this.text.slice(0, this.at).split('\n');
    const column = lines[lines.length - 1].length + 1;
    throw new AgentConfigError(`At ${lines.length}:${column}: ${why}`);
  }
}

/**
 * Reads HCL as people write it for Consul: strings, numbers, booleans, lists,
 * blocks and comments. There are no here-documents and no expressions. Throws
 * {@link AgentConfigError}.
 */
export function parseHcl(text: string): ConfigTree {
  return new Parser(text).parse();
}
