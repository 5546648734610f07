/** A piece of a word; unquoted pieces are split at blanks and matched with files. */
export type Piece =
  | { kind: 'text'; text: string; quoted: boolean }
  | { kind: 'variable'; expression: string; quoted: boolean }
  | { kind: 'substitution'; script: string; quoted: boolean }
  | { kind: 'arithmetic'; expression: Word; quoted: boolean };

export type Word = Piece[];

export interface Redirect {
  /** `<<` carries the text of a here-document, `>&` the number of another stream. */
  operator: '>' | '>>' | '<' | '>&' | '<<';
  stream: number;
  target: Word;
}

export type ScriptCommand = { redirects: Redirect[] } & (
  | { kind: 'simple'; words: Word[] }
  | { kind: 'if'; branches: IfBranch[]; otherwise: Pipeline[] }
  | { kind: 'for'; variable: string; words: Word[]; body: Pipeline[] }
  | { kind: 'while'; until: boolean; condition: Pipeline[]; body: Pipeline[] }
  | { kind: 'case'; words: [Word]; branches: CaseBranch[] }
  | { kind: 'function'; name: string; body: ScriptCommand }
  /** A group in braces, or a subshell in parentheses. */
  | { kind: 'group'; subshell: boolean; body: Pipeline[] }
);

export interface CaseBranch {
  patterns: Word[];
  body: Pipeline[];
}

export interface IfBranch {
  condition: Pipeline[];
  body: Pipeline[];
}

/** Commands joined by pipes; runs after the one before as `when` says. */
export interface Pipeline {
  when: 'always' | 'success' | 'failure';
  negated: boolean;
  /** Ends with `&`, so only `wait` waits for it. */
  background: boolean;
  commands: ScriptCommand[];
}
