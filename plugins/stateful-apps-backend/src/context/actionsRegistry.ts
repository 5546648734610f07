// The actions registry is an alpha API, so only this file imports it.
export {
  type ActionsRegistryService,
  actionsRegistryServiceRef,
} from '@backstage/backend-plugin-api/alpha';
