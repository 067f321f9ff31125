import type { EventEmitter } from "node:events";
import type { ServerResponse } from "node:http";

/** Whether the response has ended, or its client has left. */
export const isResponseClosed = (res: ServerResponse): boolean => res.destroyed || res.req.socket.destroyed;

/**
 * Calls `release` once, when the response is closed. A listener for `close` isn't enough: the client can have left
 * during an earlier `await`, and a pipelined response that still waits for its turn never gets that event.
 * @returns a function that cancels the call
 */
export function onResponseClosed(res: ServerResponse, release: () => void): () => void {
  const emitters: EventEmitter[] = [res, res.req.socket];
  function cancel(): void {
    for (const emitter of emitters.splice(0)) emitter.off("close", onClose);
  }
  function onClose(): void {
    // The socket's event causes the response's, and then still calls its own removed listeners.
    if (emitters.length === 0) return;
    cancel();
    release();
  }
  if (isResponseClosed(res)) onClose();
  else for (const emitter of emitters) emitter.on("close", onClose);
  return cancel;
}
