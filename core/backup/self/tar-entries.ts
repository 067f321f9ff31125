import type { Readable } from "node:stream";
import { type Extract, extract } from "tar-stream";

/** The entries of a tar in order. Leaving the loop also closes the source. */
export async function* entriesOf(source: Readable): AsyncGenerator<AsyncItem<Extract>> {
  const tar = extract();
  source.on("error", (error) => tar.destroy(error));
  source.pipe(tar);
  try {
    yield* tar;
  } finally {
    source.destroy();
  }
}
type AsyncItem<Source> = Source extends AsyncIterable<infer Item> ? Item : never;
