/** The Consul version that is simulated. */
export const CONSUL_VERSION = '1.22.5';
