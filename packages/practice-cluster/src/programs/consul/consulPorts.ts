/** Consul's default ports. */
export const consulPorts = {
  server: 8300,
  serfLan: 8301,
  serfWan: 8302,
  grpcTls: 8503,
};
