import { escapeForTerminal } from "./escape.ts";
import { formatBinaryBytes } from "./numbers.ts";

// A small progress bar on stderr. Existing libraries support several bars and would have to be loaded at every start.

/** The parts of stderr that the bar uses. */
export type ProgressStream = {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly write: (text: string) => unknown;
};

export type TerminalProgress = {
  /** Adds bytes that were read under this name. The total is null if it is unknown, as for a pipe. */
  readonly add: (name: string, bytes: number, totalBytes: number | null) => void;
  /** Removes the bar. It appears again with the next bytes. */
  readonly hide: () => void;
};

/** Shorter operations need no bar. */
const quietMs = 400;
const drawEveryMs = 100;
const barChars = 24;

/** Does nothing if the stream isn't a terminal. */
export function createTerminalProgress(
  stream: ProgressStream,
  now: () => number = () => performance.now(),
): TerminalProgress {
  if (stream.isTTY !== true) return { add: () => undefined, hide: () => undefined };
  const bytesByName = new Map<string, number>();
  let nextDrawMs = now() + quietMs;
  let isShown = false;
  return {
    add: (name, bytes, totalBytes) => {
      const sum = (bytesByName.get(name) ?? 0) + bytes;
      bytesByName.set(name, sum);
      if (now() < nextDrawMs) return;
      nextDrawMs = now() + drawEveryMs;
      isShown = true;
      const line = formatBar(name, sum, totalBytes).slice(0, Math.max(10, (stream.columns || 80) - 1));
      stream.write(`\r\u001b[2K${line}`);
    },
    hide: () => {
      if (isShown) stream.write("\r\u001b[2K");
      isShown = false;
    },
  };
}

function formatBar(name: string, bytes: number, totalBytes: number | null): string {
  const label = escapeForTerminal(name).slice(-40);
  if (totalBytes === null || totalBytes === 0) return `${label}  ${formatBinaryBytes(bytes)}`;
  // If an archive is read twice, the bar starts again.
  const fraction = bytes > totalBytes ? (bytes % totalBytes) / totalBytes : bytes / totalBytes;
  const filledChars = Math.floor(fraction * barChars);
  const bar = "█".repeat(filledChars) + "░".repeat(barChars - filledChars);
  return `${label}  ${bar} ${Math.floor(fraction * 100)} %  of ${formatBinaryBytes(totalBytes)}`;
}
