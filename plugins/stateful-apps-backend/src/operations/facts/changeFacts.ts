import {
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ChangeFacts,
  isOurs,
  operationOf,
  resolveImage,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { missingPages } from '@stateful-apps/engine/create';
import { consulImage } from '@stateful-apps/engine/operations';
import { CreatedApps } from '../../create/CreatedApps';
import { WriteProblem } from '../../create/write/errors';

async function gather(
  apps: CreatedApps,
  inputs: AppInputs,
  request: RepairRequest,
): Promise<ChangeFacts | undefined> {
  const { ref, statefulSet: set } = inputs;
  if ('image' in request) {
    const image = resolveImage(request.image, consulImage(inputs));
    return image === consulImage(inputs)
      ? undefined
      : { refusal: apps.whyNotAllowed(image) };
  }
  if (!isOurs({ metadata: set }, ref.name)) return undefined;
  if ('settings' in request) return apps.preview(ref, request.settings);
  if (operationOf(request).readsAppObjects) {
    const app = await apps.read(ref);
    return {
      current: app.current,
      warnings: await apps.renewCertificate(ref, app, true),
    };
  }
  if (
    !('replicas' in request) ||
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

/** What a change of the settings, the image or the certificate would do. */
export async function readChange(
  apps: CreatedApps,
  inputs: AppInputs,
  request: RepairRequest,
  run?: RepairRun,
): Promise<ChangeFacts | undefined> {
  // A run that has started checks only its remaining steps.
  if (run?.steps.some(it => it.startedAt)) return undefined;
  return gather(apps, inputs, request).catch(error => {
    if (error instanceof WriteProblem)
      return { refusal: `${error.message} ${error.next}` };
    if (error instanceof GatewayError || error.name === 'InputError')
      return { refusal: error.message };
    throw error;
  });
}
