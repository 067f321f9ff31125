import { ArchiveFormatError } from "../format-error.ts";
import { createGzipReader } from "./gzip-reader.ts";
import { freeOutputBufferIfFull } from "./inflater.ts";
import { createTarWalker, type MemberSink } from "./tar-walker.ts";

type StateRange = { readonly offset: number; readonly bytes: number };

/**
 * Reads ranges of state.bin from an archive in one pass, and returns their bytes in the order of `ranges`. The ranges
 * must not overlap. Unpacks only the data up to the last one and verifies nothing. Closes the source afterwards.
 *
 * @throws ArchiveFormatError if the archive ends earlier or can't be unpacked; errors of the source
 */
export async function readStateRanges(
  source: AsyncIterable<Uint8Array>,
  ranges: readonly StateRange[],
): Promise<Buffer[]> {
  const targets = ranges.map(({ offset, bytes }) => ({ offset, buffer: Buffer.alloc(bytes) }));
  const unfilledTargets = targets.toSorted((target, other) => other.offset - target.offset);
  let stateOffset = 0;
  let fault: unknown = null;
  const stateSink: MemberSink = {
    write: (chunk) => {
      const chunkEnd = stateOffset + chunk.length;
      for (let next = unfilledTargets.at(-1); next && next.offset < chunkEnd; next = unfilledTargets.at(-1)) {
        const from = next.offset - stateOffset;
        chunk.copy(next.buffer, Math.max(0, -from), Math.max(0, from));
        if (next.offset + next.buffer.length > chunkEnd) break;
        unfilledTargets.pop();
      }
      stateOffset = chunkEnd;
    },
    end: () => undefined,
  };
  const tar = createTarWalker({
    onMember: (member) => (member.name === "state.bin" ? stateSink : null),
    onFault: (error) => {
      fault ??= error;
    },
  });
  const isDone = () => unfilledTargets.length === 0 || fault !== null;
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
  if (unfilledTargets.length === 0) return targets.map(({ buffer }) => buffer);
  throw (
    fault ?? gzipFault ?? new ArchiveFormatError("RECORD_TRUNCATED", "state.bin ends before this record.")
  );
}
