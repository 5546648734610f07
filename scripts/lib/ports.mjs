import { createServer } from 'node:net';
import { Problem } from './Problem.mjs';

/** Both are checked, because `localhost` can mean either. */
const LOOPBACK = ['127.0.0.1', '::1'];

/**
 * macOS allows listening on loopback while another process listens on all
 * addresses.
 */
const HOSTS =
  process.platform === 'darwin' ? [...LOOPBACK, '0.0.0.0', '::'] : LOOPBACK;

function listenOn(host, port) {
  return new Promise(resolve => {
    const server = createServer();
    server.once('error', error => resolve({ error }));
    server.listen({ host, port, exclusive: true }, () => {
      const taken = server.address().port;
      server.close(() => resolve({ port: taken }));
    });
  });
}

/** The command line that uses other ports. */
function withOthers(command, ports, distance) {
  const flags = Object.entries(ports).map(
    ([flag, port]) => `${flag} ${port + distance}`,
  );
  return [command, ...flags].join(' ');
}

/**
 * Throws if a port is unavailable. `ports` maps each flag of `command` to its
 * port.
 */
export async function checkPorts(command, ports) {
  for (const port of Object.values(ports)) {
    for (const host of HOSTS) {
      const { error } = await listenOn(host, port);
      if (error?.code === 'EADDRINUSE') {
        const others = withOthers(command, ports, 1000);
        throw new Problem(
          `Port ${port} is already in use. Stop the program that uses it, or run "${others}".`,
        );
      }
      if (error?.code === 'EACCES') {
        const others = withOthers(command, ports, 3000);
        throw new Problem(
          `Permission denied for port ${port}. Use ports above 1023, for example "${others}".`,
        );
      }
    }
  }
}

/** A port that is free right now. */
export async function freePort() {
  const { port, error } = await listenOn('127.0.0.1', 0);
  if (error) throw error;
  return port;
}
