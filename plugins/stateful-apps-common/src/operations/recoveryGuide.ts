/** Consul's outage recovery guide, for the cases that a repair does not cover. @internal */
export const RECOVERY_GUIDE_URL =
  'https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage';

/** The manual's recovery without Backstage. */
export const RECOVER_BY_HAND = 'dist-packages/docs/repair.md#recover-by-hand';
