import { AppError } from "#core/kernel/errors.ts";

/** Requests to the JSON API are small. Archives use another endpoint. */
const bodyBytesMax = 256 * 1024;

/**
 * Reads a JSON object. server/ has already checked the request's origin.
 * @throws AppError `too_large` as soon as the limit is reached. Without a Content-Length only reading shows the size,
 * and unauthenticated callers could fill the memory.
 */
export async function readJsonObjectBody(
  request: Pick<Request, "headers" | "body">,
): Promise<Record<string, unknown>> {
  if (Number(request.headers.get("content-length") ?? 0) > bodyBytesMax) throw createTooLargeError();
  const text = await readSizeLimitedText(request.body);
  const body: unknown = text === "" ? {} : parseJson(text);
  if (typeof body !== "object" || body === null || Array.isArray(body)) throw createNotAnObjectError();
  return body as Record<string, unknown>;
}

async function readSizeLimitedText(body: Request["body"]): Promise<string> {
  if (body === null) return "";
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  const reader = body.getReader();
  for (;;) {
    const { done, value } = await reader.read().catch(() => {
      throw createAbortedBodyError();
    });
    if (done) return new TextDecoder().decode(Buffer.concat(pieces));
    bytes += value.length;
    // Not cancelled, because that would close the connection before the response is sent.
    if (bytes > bodyBytesMax) throw createTooLargeError();
    pieces.push(value);
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw createNotAnObjectError();
  }
}

const createTooLargeError = () => new AppError("too_large", "The request body is larger than 256 KB.");
const createNotAnObjectError = () => new AppError("invalid_input", "The request body must be a JSON object.");
/** A browser hangs up when its user leaves the page, which is no fault of Snapkeep. */
const createAbortedBodyError = () => new AppError("invalid_input", "The request body is incomplete.");
