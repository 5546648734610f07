export * from './AppDetector';
export { consulDetector } from './consulDetector';
export * from './detectApp';
export * from './TemplateContainer';
export { webDetector } from './webDetector';
