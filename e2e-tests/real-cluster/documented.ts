import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RuleStates } from './cluster/admissionRules';

/** The manual's pods know nothing of these tests' admission rules. */
export const FOR_MANUAL_POD: RuleStates = {
  'pod-label': 'off',
  probes: 'off',
  owners: 'off',
  limits: 'off',
};

/** The shell commands of a Markdown text, as one script. */
export function commandsIn(text: string): string {
  return [...text.matchAll(/```sh\n([\s\S]*?)```/g)]
    .map(([, command]) => command)
    .join('\n');
}

/** The shell commands below one heading of a page of the documentation. */
export async function documentedCommands(
  checkout: string,
  page: string,
  heading: string,
): Promise<string> {
  const text = await readFile(join(checkout, 'docs', page), 'utf8');
  const section = text
    .split(/^## /m)
    .find(each => each.startsWith(`${heading}\n`));
  const commands = commandsIn(section ?? '');
  if (!commands) {
    throw new Error(`docs/${page} has no commands below "${heading}".`);
  }
  return commands;
}
