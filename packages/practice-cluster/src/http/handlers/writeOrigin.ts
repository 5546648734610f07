import { WriteOrigin } from '../../machinery/fields/WriteOrigin';
import { formatTime } from '../../machinery/formatTime';
import { ResourceContext } from '../RequestContext';
import { WriteOptions } from './readWriteOptions';

/** The manager, subresource and time of a write. */
export function writeOrigin(
  { definition, target, services }: ResourceContext,
  { fieldManager }: Pick<WriteOptions, 'fieldManager'>,
): WriteOrigin {
  return {
    resource: definition.name,
    manager: fieldManager,
    time: formatTime(services.clock.now()),
    ...(target.subresource ? { subresource: target.subresource } : {}),
  };
}
