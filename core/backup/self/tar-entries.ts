import type { Readable } from "node:stream";
import { extract, type Header } from "tar-stream";

/** The types of tar-stream don't say that its chunks are buffers. */
type TarEntry = AsyncIterable<Buffer> & { header: Header; resume(): void };

/** The entries of a tar in order. Leaving the loop also closes the source. */
export async function* readTarEntries(source: Readable): AsyncGenerator<TarEntry> {
  const tar = extract();
  source.on("error", (error) => tar.destroy(error));
  source.pipe(tar);
  try {
    yield* tar as AsyncIterable<TarEntry>;
  } finally {
    source.destroy();
  }
}
