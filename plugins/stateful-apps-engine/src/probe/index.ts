export * from './consul/CONSUL_ENDPOINTS';
export * from './consul/parseConsulAnswer';
export * from './provider';
export { parseWebPage } from './web';
