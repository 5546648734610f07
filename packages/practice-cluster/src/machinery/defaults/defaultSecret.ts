import { KubeObject } from '../../types';
import { fillMissing } from './fillMissing';

/** Text in `stringData` becomes data; it is never shown again as text. */
export function defaultSecret(secret: KubeObject): void {
  const { stringData } = secret;
  delete secret.stringData;
  if (Object.keys(stringData ?? {}).length > 0) {
    secret.data = {
      ...secret.data,
      ...Object.fromEntries(
        Object.entries(stringData).map(([key, text]) => [
          key,
          Buffer.from(String(text)).toString('base64'),
        ]),
      ),
    };
  }
  fillMissing(secret, { type: 'Opaque' });
}
