import type { Readable } from "node:stream";
import { extract, type Header } from "tar-stream";
import { defer } from "#core/kernel/disposal.ts";

/** The types of tar-stream don't say that its chunks are buffers. */
type TarEntry = AsyncIterable<Buffer> & { header: Header; resume(): void };

/** The entries of a tar in order. Leaving the loop also closes the source. */
export async function* readTarEntries(source: Readable): AsyncGenerator<TarEntry> {
  const tar = extract();
  source.on("error", (error) => tar.destroy(error));
  source.pipe(tar);
  using _source = defer(() => source.destroy());
  yield* tar as AsyncIterable<TarEntry>;
}
