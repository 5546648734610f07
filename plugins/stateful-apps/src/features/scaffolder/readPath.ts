/**
 * The value at a path in the form data, such as `place.cluster`, or
 * `undefined`.
 */
export function readPath(data: unknown, path: string): unknown {
  let value = data;
  for (const key of path.split('.')) {
    if (typeof value !== 'object' || value === null) return undefined;
    if (!Object.prototype.hasOwnProperty.call(value, key)) return undefined;
    value = (value as Record<string, unknown>)[key];
  }
  return value;
}

/** Whether the form has the value that a field's option `renderField` names. */
export function isRendered(props: {
  uiSchema?: unknown;
  formContext?: { formData?: unknown };
}): boolean {
  const path = readPath(props.uiSchema, 'ui:options.renderField');
  return (
    typeof path === 'string' &&
    Boolean(readPath(props.formContext?.formData, path))
  );
}
