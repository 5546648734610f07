/** The Consul version that is simulated. @public */
export const CONSUL_VERSION = '1.22.5';
