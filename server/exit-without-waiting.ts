/**
 * At its very end, Node waits for its file threads, which a file server that hangs never releases. A signal doesn't
 * wait, but it replaces the exit code. systemd takes SIGTERM for a clean stop, so a failure ends with SIGKILL.
 */
export function killOwnProcess(exitCode: number): void {
  const signal = exitCode === 0 ? "SIGTERM" : "SIGKILL";
  process.stdout.write(
    `A destination's folder doesn't respond, so Snapkeep ends with ${signal} instead of exit code ${exitCode}.\n`,
  );
  process.removeAllListeners("SIGTERM").kill(process.pid, signal);
}
