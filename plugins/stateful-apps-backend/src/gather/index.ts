export * from './AppSources';
export * from './gatherInputs';
export * from './entityRefsOf';
export { freshnessFor } from './freshnessFor';
