import { JsonValue } from '@backstage/types';

interface Page {
  properties?: Record<string, { default?: JsonValue }>;
  allOf?: Page[];
}

/** Values for the required fields. */
const FILLED_IN: Record<string, JsonValue> = {
  name: 'registry',
  owner: 'group:default/guests',
  place: { cluster: 'practice', namespace: 'course' },
  storage: { type: 'claim', size: '1Gi' },
  html: { source: 'generated' },
};

/**
 * The parameters that a template's form passes to its steps.
 *
 * @param pages - `spec.parameters` of the template.
 */
export function formOf(pages: Page[]): Record<string, JsonValue> {
  const values: Record<string, JsonValue> = {};
  for (const { properties = {}, allOf = [] } of pages) {
    Object.assign(values, formOf(allOf));
    for (const [name, field] of Object.entries(properties)) {
      const value = FILLED_IN[name] ?? field.default;
      if (value !== undefined) values[name] = value;
    }
  }
  return values;
}
