/** The faults of {@link startFaultProxy}. Several faults are combined in the order of their use. */
export type Fault =
  | CutResponse
  /** Writes the text after the last byte of the body and ends the body cleanly, as Consul does on a late error. */
  | { kind: "append-to-response"; text: string | Uint8Array }
  /** Flips a bit of the body. A negative position counts from the end (-1 is the last byte). */
  | { kind: "flip-response-bit"; atByte: number; bit?: number }
  /** Delays headers and body, like a server that first writes the archive to its disk. */
  | { kind: "delay-first-byte"; delayMs: number }
  /** Compresses the body again with a matching Content-Encoding, even if the client didn't ask for it. */
  | { kind: "gzip-response" }
  | { kind: "throttle-response"; bytesPerSecond: number }
  /** Calls the hook and waits for it before the byte at this position (0 is the first) is forwarded. */
  | { kind: "at-response-byte"; atByte: number; run: () => void | Promise<void> }
  /** Reports every piece of the body at this point in the order of faults, without changing it. */
  | { kind: "tap-response"; see: (chunk: Uint8Array) => void }
  | { kind: "change-response-headers"; remove?: string[]; set?: Record<string, string> }
  /** The target receives and handles the whole request, but the client gets this response instead. */
  | { kind: "answer-after-upload"; status: number; text: string; headers?: Record<string, string> }
  /** The target receives nothing, and the client's body isn't read. */
  | { kind: "answer-at-once"; status: number; text: string; headers?: Record<string, string> }
  | CutRequest
  | HoldExchange
  /** Refuses new connections and resets existing ones. */
  | { kind: "refuse-connections" };

export interface CutResponse {
  kind: "cut-response";
  at: { afterBytes: number } | { beforeEndBytes: number };
  /**
   * "clean" ends the body as if it were complete (with chunks instead of a known length). "reset" sends a TCP reset,
   * which can drop the last bytes before it. "close" closes the connection in the middle of the body after all previous
   * bytes have arrived.
   */
  ending: "clean" | "reset" | "close";
}

export interface CutRequest {
  kind: "cut-request";
  /**
   * "before-body": the target receives nothing. `afterBytes`: the target receives this much of the body, then both
   * connections are closed. "after-body": the target receives everything and responds, but the client gets nothing.
   */
  when: "before-body" | { afterBytes: number } | "after-body";
}

/** Pauses until the test releases it. Created by `hold` of the proxy. */
export interface HoldExchange {
  kind: "hold";
  /**
   * "answer": the target has received the whole request and responded, but the client has no response yet.
   * `afterBytes`: the target has received this much of the request's body, and the client can't send the rest.
   */
  at: "answer" | { afterBytes: number };
  onHeld: () => void;
  until: Promise<void>;
}

/** Limits a fault to some requests. Default: all. `times`: the maximum number of affected requests. */
export interface FaultScope {
  method?: string;
  path?: string | RegExp;
  /** Whether the fault applies to a request with these headers. */
  headers?: (headers: Record<string, unknown>) => boolean;
  times?: number;
}

export interface SeenRequest {
  method: string;
  /** The path and query from the client. */
  url: string;
  headers: Record<string, string | string[] | undefined>;
  rawHeaders: string[];
  /** Bytes of the request's body that went on to the target. */
  requestBodyBytes: number;
  /** The client's status. null until it is sent, or if the client gets none. */
  status: number | null;
  /** Bytes of the answer's body that were given to the client's connection. */
  responseBodyBytes: number;
  /** The faults that affected this request. */
  faults: Fault["kind"][];
  /** True after the exchange has ended in any way. */
  finished: boolean;
}
