import { asRecord } from '../../raw/asRecord';
import { LABEL_INSTANCE, LABEL_MANAGED_BY, MANAGED_BY } from '../marks';

/**
 * Whether an object was created here for the app of this name. Others of the
 * same name are left alone.
 *
 * @param object - as the API server gave it.
 * @public
 */
export function isOurs(object: unknown, app: string): boolean {
  const metadata = asRecord(asRecord(object)?.metadata);
  const labels = asRecord(metadata?.labels) ?? {};
  return (
    labels[LABEL_MANAGED_BY] === MANAGED_BY && labels[LABEL_INSTANCE] === app
  );
}
