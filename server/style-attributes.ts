import type { ServerResponse } from "node:http";

const styleAttribute = Buffer.from(' style="');
/** The same length as the original, so that Content-Length stays correct. */
const renamedAttribute = Buffer.from(' cssom="');

/**
 * The policy forbids style attributes, because injected ones can read data from a page. But components use them for
 * sizes and custom properties, and React writes them into the initial HTML. The server therefore renames them, and our
 * own script (app/style-attributes-script.tsx) applies them through the CSSOM, which the policy allows for scripts with
 * a nonce. React escapes quotes in text and data, so the searched bytes can only be an attribute.
 */
export function renameStyleAttributes(res: ServerResponse): void {
  const write = res.write.bind(res) as (chunk: Buffer) => boolean;
  const end = res.end.bind(res) as (chunk?: Buffer) => ServerResponse;
  const rename = createStyleAttributeRenamer();
  const isHtml = () => String(res.getHeader("content-type") ?? "").startsWith("text/html");

  const renameStyleAttributesInChunk = (chunk: unknown, encoding: unknown): Buffer => {
    const bytes = toBytes(chunk, encoding);
    return isHtml() ? rename.rewriteChunk(bytes) : bytes;
  };
  res.write = ((chunk: unknown, encoding?: unknown, done?: unknown) => {
    const callback = [encoding, done].find((argument) => typeof argument === "function") as
      | (() => void)
      | undefined;
    const flowing = write(renameStyleAttributesInChunk(chunk, encoding));
    callback?.();
    return flowing;
  }) as typeof res.write;
  res.end = ((chunk?: unknown, encoding?: unknown, done?: unknown) => {
    const callback = [chunk, encoding, done].find((argument) => typeof argument === "function") as
      | (() => void)
      | undefined;
    if (callback !== undefined) res.once("finish", callback);
    const last =
      chunk === undefined || chunk === null || typeof chunk === "function"
        ? null
        : renameStyleAttributesInChunk(chunk, encoding);
    const rest = Buffer.concat([last ?? Buffer.alloc(0), rename.flushPendingBytes()]);
    return rest.length === 0 ? end() : end(rest);
  }) as typeof res.end;
}

function toBytes(chunk: unknown, encoding: unknown): Buffer {
  if (typeof chunk === "string")
    return Buffer.from(chunk, typeof encoding === "string" ? (encoding as BufferEncoding) : "utf8");
  return Buffer.from(chunk as Uint8Array);
}

/** Replaces text in a stream. The possible start of a match waits for the next piece. */
export function createStyleAttributeRenamer() {
  let pendingBytes: Buffer = Buffer.alloc(0);
  return {
    rewriteChunk(piece: Buffer): Buffer {
      const bytes = pendingBytes.length === 0 ? piece : Buffer.concat([pendingBytes, piece]);
      for (
        let at = bytes.indexOf(styleAttribute);
        at >= 0;
        at = bytes.indexOf(styleAttribute, at + styleAttribute.length)
      ) {
        renamedAttribute.copy(bytes, at);
      }
      const keep = measurePartialMatch(bytes);
      pendingBytes = bytes.subarray(bytes.length - keep);
      return bytes.subarray(0, bytes.length - keep);
    },
    flushPendingBytes(): Buffer {
      const last = pendingBytes;
      pendingBytes = Buffer.alloc(0);
      return last;
    },
  };
}

/** How many of the last bytes can be the start of a match. */
function measurePartialMatch(bytes: Buffer): number {
  for (let count = Math.min(styleAttribute.length - 1, bytes.length); count > 0; count -= 1) {
    if (bytes.subarray(bytes.length - count).equals(styleAttribute.subarray(0, count))) return count;
  }
  return 0;
}
