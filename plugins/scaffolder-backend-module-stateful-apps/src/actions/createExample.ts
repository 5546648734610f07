import { TemplateExample } from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import { stringify } from 'yaml';

/** A one-step example in template YAML, for the list of installed actions. */
export function createExample(
  description: string,
  step: { action: string; id: string; name: string; input: JsonObject },
): TemplateExample {
  return { description, example: stringify({ steps: [step] }) };
}
