import { LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import { ActionHandler } from './ActionContext';
import { objectRef } from './pods';

/**
 * Blocks clients by adding a label that no pod has to the Services' selectors.
 */
const select =
  <T extends 'hold-clients' | 'release-clients'>(
    value: 'true' | null,
    done: string,
  ): ActionHandler<T> =>
  async ({ services }, context) => {
    const { gateway, signal } = context;
    for (const name of services) {
      await gateway.patchObject(
        objectRef(context, 'services', name),
        { spec: { selector: { [LABEL_HELD]: value } } },
        { signal },
      );
    }
    return `${done} Service ${services.join(' and ')}.`;
  };

export const blockClients = select<'hold-clients'>(
  'true',
  'Blocked client traffic through',
);

export const unblockClients = select<'release-clients'>(
  null,
  'Unblocked client traffic through',
);
