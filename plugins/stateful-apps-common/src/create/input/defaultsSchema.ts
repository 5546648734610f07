import { z } from 'zod/v3';
import { agentFields, podFields } from '../companyFields';
import { fields } from './fields';

const shared = z.object({
  ...podFields,
  resources: fields.resources.optional(),
});

/** `statefulApps.create.defaults`, for one kind of app. */
export const defaultsSchema = shared.extend(agentFields).strict();

/** The settings of a new app whose request leaves them open. */
export type AppDefaults = z.infer<typeof defaultsSchema>;
