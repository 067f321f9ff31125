/** The server's time in ms, in each JSON response. A proxy can replace `Date` with its own. */
export const timeHeader = "x-snapkeep-time";

/** How far the server's clock is ahead of the browser's. It stays 0 on the server. */
let offsetMs = 0;

/**
 * The server has read its clock between the request and now. The offset moves only as far as that proves it wrong, so a
 * slow answer doesn't change a correct clock.
 * @param askedMs when the request began, on the browser's clock
 */
export function syncWithServerTime(serverMs: number, askedMs: number): void {
  offsetMs = Math.max(serverMs - Date.now(), Math.min(offsetMs, serverMs - askedMs));
}

export const toServerMs = (browserMs: number): number => browserMs + offsetMs;
export const toBrowserMs = (serverMs: number): number => serverMs - offsetMs;
