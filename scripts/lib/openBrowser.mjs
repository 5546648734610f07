import { spawn } from 'node:child_process';

/** Opens the browser. Errors are ignored, because the URL is also printed. */
export function openBrowser(url) {
  const command = process.platform === 'darwin' ? 'open' : 'xdg-open';
  const child = spawn(command, [url], { stdio: 'ignore', detached: true });
  child.on('error', () => {});
  child.unref();
}
