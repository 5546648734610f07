import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Request } from 'express';
import { readQuery } from '../lib/http';
import { appRefSchema } from '../lib/schemas';

/** The app that a path names. */
export function appRefFromPath(request: Request): AppRef {
  return readQuery(appRefSchema, request.params);
}
