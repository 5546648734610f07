import { JsonValue } from '@backstage/types';

/**
 * Substitutes references as the scaffolder does: a lone reference keeps its
 * value's type, and fields without a value are omitted.
 *
 * @param valueOf - resolves a reference's path, such as `parameters.name`.
 */
export function renderTemplateValues(
  template: JsonValue,
  valueOf: (path: string) => JsonValue | undefined,
): JsonValue | undefined {
  if (typeof template === 'string') {
    const [, whole] = /^\$\{\{ ([\w.]+) \}\}$/.exec(template) ?? [];
    if (whole) return valueOf(whole);
    return template.replace(/\$\{\{ \(?([\w.]+)[^}]*\}\}/g, (_, path) =>
      String(valueOf(path)),
    );
  }
  if (Array.isArray(template)) {
    return template.map(each => renderTemplateValues(each, valueOf) ?? null);
  }
  if (template === null || typeof template !== 'object') return template;
  return Object.fromEntries(
    Object.entries(template).flatMap(([key, each]) => {
      const value =
        each === undefined ? undefined : renderTemplateValues(each, valueOf);
      return value === undefined ? [] : [[key, value]];
    }),
  );
}
