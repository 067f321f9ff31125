import { maxHeaderSize, type ServerResponse, STATUS_CODES } from "node:http";
import type { Duplex } from "node:stream";
import { newRequestId } from "#core/kernel/ids.ts";
import { buildHttpProblem } from "#core/kernel/problem.ts";
import { lingerMs } from "./problem.ts";

/** The statuses that Node sends for its errors. All others get 400. */
const statuses: Record<string, number> = {
  HPE_CHUNK_EXTENSIONS_OVERFLOW: 413,
  ERR_HTTP_REQUEST_TIMEOUT: 408,
};

const formatResponseHead = (
  status: number,
  headers: Readonly<Record<string, string | number>> = {},
): string =>
  [
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    "connection: close\r\n\r\n",
  ].join("\r\n");

/** Responds to a request that Node can't parse. Unlike Node's own response, it names the limit for URL and headers. */
export function answerUnreadable(
  { code = "" }: NodeJS.ErrnoException,
  socket: Duplex & { _httpMessage?: ServerResponse | null },
): void {
  // In the middle of a response, another one would look like a part of its body.
  const isResponding = socket._httpMessage?.headersSent === true;
  if (code !== "HPE_HEADER_OVERFLOW" || isResponding) {
    if (socket.writable && !isResponding) socket.write(formatResponseHead(statuses[code] ?? 400));
    socket.destroy();
    return;
  }
  // Each further piece of the request causes the error again.
  if (!socket.writable) return;
  const message = `The URL and the headers of a request can have at most ${maxHeaderSize / 1024} KB together.`;
  const { status, headers, body } = buildHttpProblem(431, {
    code: "too_large",
    message,
    retryable: false,
    requestId: newRequestId(),
  });
  socket.end(
    `${formatResponseHead(status, { ...headers, "content-length": Buffer.byteLength(body) })}${body}`,
  );
  setTimeout(() => socket.destroy(), lingerMs).unref();
}
