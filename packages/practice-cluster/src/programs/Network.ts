import { ProxyRequest, ProxyResponse } from '../types';

/** Answers HTTP requests that arrive at a port. */
export type HttpHandler = (
  request: ProxyRequest,
  respond: (response: ProxyResponse) => void,
) => void;

/**
 * The result of connecting: open, refused, or silent (no such address, no
 * power).
 */
export type Connection =
  | { kind: 'open'; listener: unknown }
  | { kind: 'refused' }
  | { kind: 'silent' };

/** The source address of the API server and of clients outside the cluster. */
export const OUTSIDE = 'outside';

/** Pod addresses, and the listeners on their ports. */
export class Network {
  private readonly nodeOf = new Map<string, string>();
  private readonly listeners = new Map<string, unknown>();
  private readonly conversations = new Map<string, Set<() => void>>();
  private readonly cutOff = new Set<string>();
  private readonly halted = new Set<string>();
  /** `NODE:PORT` */
  private readonly blocked = new Set<string>();

  /** Assigns a pod's address to a node. */
  attach(ip: string, nodeName: string): void {
    this.nodeOf.set(ip, nodeName);
  }

  detach(ip: string): void {
    this.nodeOf.delete(ip);
    for (const key of [...this.listeners.keys()]) {
      if (key.startsWith(`${ip}:`)) this.close(key);
    }
  }

  /**
   * Partitions a node or reconnects it. Traffic within the node is unaffected.
   */
  setCutOff(nodeName: string, isCutOff: boolean): void {
    if (isCutOff) this.cutOff.add(nodeName);
    else this.cutOff.delete(nodeName);
  }

  /**
   * Connections to a halted address get no response, even from the same node.
   */
  setHalted(ip: string, isHalted: boolean): void {
    if (isHalted) this.halted.add(ip);
    else this.halted.delete(ip);
  }

  /** Lets nothing through between a port on a node and other nodes, either way. */
  setBlocked(nodeName: string, port: number, isBlocked: boolean): void {
    const key = `${nodeName}:${port}`;
    if (isBlocked) this.blocked.add(key);
    else this.blocked.delete(key);
  }

  /** Whether an address is on a partitioned node. */
  isCutOff(ip: string): boolean {
    const node = this.nodeOf.get(ip);
    return node !== undefined && this.cutOff.has(node);
  }

  /**
   * Calls back when the port's listener closes. Returns a function that
   * unsubscribes.
   */
  whenClosed(ip: string, port: number, callback: () => void): () => void {
    const key = `${ip}:${port}`;
    const open = this.conversations.get(key) ?? new Set();
    this.conversations.set(key, open.add(callback));
    return () => {
      open.delete(callback);
    };
  }

  /** Undefined when the port is taken. */
  listen(
    ip: string,
    port: number,
    listener: unknown,
  ): (() => void) | undefined {
    const key = `${ip}:${port}`;
    if (this.listeners.has(key)) return undefined;
    this.listeners.set(key, listener);
    return () => {
      if (this.listeners.get(key) === listener) this.close(key);
    };
  }

  /** A port that only the pod itself reaches, at 127.0.0.1. */
  listenLoopback(ip: string, port: number, listener: unknown) {
    return this.listen(`loopback of ${ip}`, port, listener);
  }

  /** Connects a pod to its own port: the loopback's first, then its address's. */
  connectLoopback(ip: string, port: number): Connection {
    if (this.halted.has(ip)) return { kind: 'silent' };
    for (const host of [`loopback of ${ip}`, ip]) {
      const listener = this.listeners.get(`${host}:${port}`);
      if (listener !== undefined) return { kind: 'open', listener };
    }
    return { kind: 'refused' };
  }

  connect(from: string, ip: string, port: number): Connection {
    if (
      !this.isReachable(from, ip) ||
      this.halted.has(ip) ||
      this.isBlocked(from, ip, port)
    ) {
      return { kind: 'silent' };
    }
    const key = `${ip}:${port}`;
    return this.listeners.has(key)
      ? { kind: 'open', listener: this.listeners.get(key) }
      : { kind: 'refused' };
  }

  isReachable(from: string, ip: string): boolean {
    const node = this.nodeOf.get(ip);
    if (node === undefined) return false;
    if (from === OUTSIDE) return !this.cutOff.has(node);
    const source = this.nodeOf.get(from);
    if (source === undefined) return false;
    return source === node || !(this.isCutOff(from) || this.cutOff.has(node));
  }

  private isBlocked(from: string, ip: string, port: number): boolean {
    const [source, target] = [from, ip].map(each => this.nodeOf.get(each));
    return (
      source !== target &&
      [source, target].some(node => this.blocked.has(`${node}:${port}`))
    );
  }

  private close(key: string) {
    this.listeners.delete(key);
    const open = this.conversations.get(key) ?? [];
    this.conversations.delete(key);
    for (const callback of open) callback();
  }
}
