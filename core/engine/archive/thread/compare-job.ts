import { compareArchives } from "../compare/index.ts";
import { createDifferenceLines } from "./difference-line.ts";
import type { RunningThreadJob } from "./job.ts";
import type { CompareJob, CompareJobResult } from "./messages.ts";
import type { ThreadOutput } from "./output.ts";

/** Compares two archives while their bytes arrive, and outputs one line per difference. */
export function startCompareJob(
  { limits, version, primary, withoutCatalog }: CompareJob,
  output: ThreadOutput,
): RunningThreadJob {
  const sides = [createChunkQueue(), createChunkQueue()] as const;
  const lines = createDifferenceLines();
  const compared = compareArchives(sides[0].bytes, sides[1].bytes, {
    includeChurn: true,
    version,
    primary,
    withoutCatalog,
    onDifference: (difference) => {
      output.put(lines.next(difference));
      return output.waitForDrain();
    },
    ...(limits !== undefined && { limits }),
  });
  return {
    write: (source, bytes) => sides[source]?.push(bytes),
    end: (source) => sides[source]?.end(),
    result: compared.then((result): CompareJobResult => {
      output.flush();
      return { result, sections: lines.sections };
    }),
  };
}

type PulledBytes = {
  readonly bytes: AsyncIterable<Uint8Array>;
  /** Resolves when the chunk has been pulled. */
  readonly push: (chunk: Uint8Array) => Promise<void>;
  readonly end: () => void;
};

/** Connects a writer and a reader. Written bytes are acknowledged when they are read. */
function createChunkQueue(): PulledBytes {
  const waiting: { readonly chunk: Uint8Array; readonly pulled: () => void }[] = [];
  let isOver = false;
  let wake: () => void = () => undefined;
  async function* pull(): AsyncGenerator<Uint8Array> {
    for (;;) {
      const next = waiting.shift();
      if (next !== undefined) {
        next.pulled();
        yield next.chunk;
      } else if (isOver) {
        return;
      } else {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    }
  }
  return {
    bytes: pull(),
    push: (chunk) =>
      new Promise((pulled) => {
        waiting.push({ chunk, pulled });
        wake();
      }),
    end: () => {
      isOver = true;
      wake();
    },
  };
}
