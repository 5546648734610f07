const parent = process.ppid;

/**
 * Calls back once when the parent process is gone. It may die without
 * forwarding a signal, as npm's shell does when npm gets SIGTERM.
 */
export function whenParentEnds(callback) {
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    callback();
  }, 500);
  timer.unref();
}
