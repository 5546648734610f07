/** A parsed configuration whose keys are not validated yet. @public */
export type ConfigValue =
  | string
  | number
  | boolean
  | readonly ConfigValue[]
  | ConfigTree;

/** @public */
export type ConfigTree = Map<string, ConfigValue>;
