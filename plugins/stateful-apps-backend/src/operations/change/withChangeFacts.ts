import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ChangeFacts,
  findOperation,
  isOurs,
  resolveImage,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { missingPages } from '@stateful-apps/engine/create';
import { consulImage } from '@stateful-apps/engine/operations';
import { CreatedApps } from '../../create/CreatedApps';
import { WriteProblem } from '../../create/write/errors';
import { PlanInputs } from '../../status/PlanInputs';

async function gather(
  apps: CreatedApps,
  inputs: AppInputs,
  request: RepairRequest,
): Promise<ChangeFacts | undefined> {
  if (!findOperation(request.repair)?.facts.includes('change'))
    return undefined;
  const { ref, statefulSet: set } = inputs;
  if (request.repair === 'upgrade') {
    const image = resolveImage(request.image, consulImage(inputs));
    return image === consulImage(inputs)
      ? undefined
      : { refusal: apps.whyNotAllowed(image) };
  }
  if (!isOurs({ metadata: set }, ref.name)) return undefined;
  if (request.repair === 'update') return apps.preview(ref, request.settings);
  if (request.repair === 'renew-certificate') {
    const app = await apps.read(ref);
    return {
      current: app.current,
      warnings: await apps.renewCertificate(ref, app, true),
    };
  }
  if (
    request.repair !== 'scale' ||
    request.replicas <= set.replicas ||
    set.app.kind === 'consul'
  )
    return undefined;
  return {
    lacksPages:
      Object.keys(missingPages(await apps.read(ref), request.replicas)).length >
      0,
  };
}

/** Adds `change` to the inputs of plans that change settings, an image or a certificate. */
export function withChangeFacts(
  source: PlanInputs,
  apps: CreatedApps,
): PlanInputs {
  return {
    async addTo(known, request, run) {
      // A run that has started checks only its remaining steps.
      if (run?.steps.some(it => it.startedAt))
        return source.addTo(known, request, run);
      const change = await gather(apps, known, request).catch(error => {
        if (error instanceof WriteProblem)
          return { refusal: `${error.message} ${error.next}` };
        if (error instanceof GatewayError || error.name === 'InputError')
          return { refusal: error.message };
        throw error;
      });
      return source.addTo(change ? { ...known, change } : known, request, run);
    },
  };
}
