import {
  CreateAppRequest,
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { PreflightOptions } from '../features/scaffolder/values';
import { readInput } from '../features/scaffolder/readRequest';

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
