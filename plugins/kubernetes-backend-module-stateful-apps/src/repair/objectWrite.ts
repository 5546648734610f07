import { InputError } from '@backstage/errors';
import {
  RepairResourceDefinition,
  RepairResourceVerb,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { checkObject } from '../http/objectRequest';
import { deleteOptions } from '../router/write/deleteOptions';
import { readJsonBody } from '../router/write/readJsonBody';
import { checkRescuePod } from '../router/repair/checkRescuePod';

const query = { fieldManager: 'stateful-apps' };

/** What is sent to write an object; throws `InputError` where it is not what the path names. */
export async function objectWrite(
  verb: Exclude<RepairResourceVerb, 'get'>,
  ref: {
    resource: RepairResourceDefinition;
    namespace: string;
    name: string;
    uid?: string;
    gracePeriodSeconds?: number;
  },
  request: Request,
  response: Response,
) {
  const { uid, gracePeriodSeconds } = ref;
  if (verb === 'delete') {
    if (!uid) throw new InputError("Parameter 'uid': is missing.");
    return {
      method: 'DELETE' as const,
      type: 'application/json',
      body: deleteOptions({ uid, gracePeriodSeconds }),
    };
  }
  const body = await readJsonBody(request, response);
  if (verb === 'create') {
    checkObject(body, ref);
    if (ref.resource.name === 'pods') checkRescuePod(body);
    return {
      method: 'POST' as const,
      type: 'application/json',
      query,
      body: JSON.stringify(body),
    };
  }
  if (!z.looseObject({}).safeParse(body).success) {
    throw new InputError('The patch is no object.');
  }
  return {
    method: 'PATCH' as const,
    type: 'application/merge-patch+json',
    query,
    body: JSON.stringify(body),
  };
}
