/**
 * The domain of stateful apps: what is kept of Kubernetes and of members'
 * answers, and what is concluded from it. Pure: no input or output, no clock.
 *
 * @packageDocumentation
 */
export * from './advise';
export * from './annotations';
export * from './assess';
export * from './backups';
export * from './consul';
export * from './create';
export * from './entities';
export * from './explain';
export * from './fleet';
export * from './forecast';
export * from './input';
export * from './kubernetes';
export * from './labels';
export * from './logs';
export * from './model';
export * from './notices';
export * from './permissions';
export * from './raw/cleanText';
export * from './raw/escapeMarkdown';
export * from './repair';
export { shellCommand } from './shell/quote';
export * from './timeline';
export * from './web';
