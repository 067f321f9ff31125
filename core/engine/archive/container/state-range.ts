import { ArchiveFormatError } from "../format-error.ts";
import { createGzipReader } from "./gzip-reader.ts";
import { freeOutputBufferIfFull } from "./inflater.ts";
import { createTarWalker, type MemberSink } from "./tar-walker.ts";

/**
 * Reads bytes of state.bin from an archive. Unpacks only the data before them and verifies nothing. Closes the source
 * afterwards.
 *
 * @throws ArchiveFormatError if the archive ends earlier or can't be unpacked; errors of the source
 */
export async function readStateRange(
  source: AsyncIterable<Uint8Array>,
  range: { readonly offset: number; readonly bytes: number },
): Promise<Buffer> {
  const rangeBuffer = Buffer.alloc(range.bytes);
  let stateOffset = 0;
  let foundBytes = 0;
  let fault: unknown = null;
  const stateSink: MemberSink = {
    write: (chunk) => {
      const from = Math.max(range.offset + foundBytes - stateOffset, 0);
      if (foundBytes < range.bytes && from < chunk.length) {
        foundBytes += chunk.copy(rangeBuffer, foundBytes, from, from + range.bytes - foundBytes);
      }
      stateOffset += chunk.length;
    },
    end: () => undefined,
  };
  const tar = createTarWalker({
    onMember: (member) => (member.name === "state.bin" ? stateSink : null),
    onFault: (error) => {
      fault ??= error;
    },
  });
  const isDone = () => foundBytes === range.bytes || fault !== null;
  const gzip = createGzipReader((output) => {
    if (isDone()) return;
    try {
      tar.write(output);
    } catch (error) {
      fault ??= error;
    }
    freeOutputBufferIfFull(output);
  });
  for await (const chunk of source) {
    await gzip.write(chunk);
    if (isDone()) break;
  }
  const gzipFault = isDone() ? null : await gzip.end();
  gzip.fail(new ArchiveFormatError("GZIP_TRUNCATED", "The rest is not needed."));
  if (foundBytes === range.bytes) return rangeBuffer;
  throw (
    fault ?? gzipFault ?? new ArchiveFormatError("RECORD_TRUNCATED", "state.bin ends before this record.")
  );
}
