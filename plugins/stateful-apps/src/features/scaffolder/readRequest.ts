import {
  CreateAppRequest,
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { readPath } from './readPath';
import { InputTemplate, PreflightOptions } from './values';

const WHOLE = /^\{([^{}]+)\}$/;
const PART = /\{([^{}]+)\}/g;

/**
 * The input of an action as the template makes it of the form's data. What the
 * form leaves open is left out.
 */
function readInput(
  template: InputTemplate,
  data: unknown,
): Record<string, unknown> {
  const input: Record<string, unknown> = {};
  for (const [field, text] of Object.entries(template)) {
    const value =
      typeof text === 'string' ? fillIn(text, data) : readInput(text, data);
    if (isGiven(value)) input[field] = value;
  }
  return input;
}

/** A path alone keeps the type of its value; within a text all must be given. */
function fillIn(text: string, data: unknown): unknown {
  const whole = WHOLE.exec(text);
  if (whole) return readPath(data, whole[1]);
  let isComplete = true;
  const filled = text.replace(PART, (_, path) => {
    const value = readPath(data, path);
    if (!isGiven(value)) isComplete = false;
    return String(value);
  });
  return isComplete ? filled : undefined;
}

/** Forms leave empty texts and objects behind where nothing was entered. */
function isGiven(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return false;
  return typeof value !== 'object' || Object.keys(value).length > 0;
}

/**
 * What the form asks for, read as the action will read it.
 *
 * @throws InputError with all that is wrong, field by field.
 */
export function readRequest(
  { action, input = {}, unless = {} }: PreflightOptions,
  data: unknown,
): CreateAppRequest {
  const read = readInput(input, data);
  for (const field of Object.keys(readInput(unless, data))) delete read[field];
  switch (action) {
    case 'stateful-apps:consul:create':
      return parseConsulInput(read);
    case 'stateful-apps:nginx:create':
      return parseNginxInput(read);
    default:
      throw new TypeError(
        `PreflightReview knows no action ${JSON.stringify(
          action,
        )}: name stateful-apps:nginx:create or stateful-apps:consul:create in its ui:options.`,
      );
  }
}
