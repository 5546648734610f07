import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

const LISTENS = '0A';

/**
 * 127.0.0.0/8, ::1 and IPv4-mapped loopback, as /proc/net writes them: in
 * little-endian groups of four bytes.
 */
const LOOPBACK = /^([0-9A-F]{6}7F|0{24}01000000|0{16}FFFF0000[0-9A-F]{6}7F)$/;

function socketsOf(id) {
  const folder = `/proc/${id}/fd`;
  return readdirSync(folder).flatMap(file => {
    try {
      return /^socket:\[(\d+)\]$/.exec(readlinkSync(`${folder}/${file}`))?.[1];
    } catch {
      // Closed in between.
      return [];
    }
  });
}

/**
 * The TCP ports on which these processes listen, and whether on loopback. Linux
 * only.
 */
export function findListeners(processes) {
  const sockets = new Set(processes.flatMap(socketsOf));
  return ['tcp', 'tcp6']
    .flatMap(table => readFileSync(`/proc/net/${table}`, 'utf8').split('\n'))
    .map(line => line.trim().split(/\s+/))
    .filter(fields => fields[3] === LISTENS && sockets.has(fields[9]))
    .map(([, address]) => {
      const [host, port] = address.split(':');
      return { port: Number.parseInt(port, 16), loopback: LOOPBACK.test(host) };
    });
}
