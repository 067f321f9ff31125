import { z } from "zod";
import { defineStoredJson, parseIfJson } from "#core/kernel/stored-json.ts";
import { partialRestoreResults } from "../contract.ts";
import type { PartialRestoreFiles } from "./files.ts";

export type ItemResultName = (typeof partialRestoreResults)[number];
const itemResult = z.object({
  result: z.enum(partialRestoreResults),
  /** The ModifyIndex of our write. 0: unknown, so it can't be undone. */
  index: z.number(),
  text: z.string(),
  /** The current ID of a record. */
  ref: z.string().exactOptional(),
});
export type ItemResult = z.infer<typeof itemResult>;
export const storedResult = defineStoredJson(
  "the results of a partial restore",
  z.union([itemResult.extend({ n: z.number() }), z.object({ sent: z.array(z.number()), undo: z.boolean() })]),
);
type PlanResults = {
  /** By the number of the item. */
  byItem: Map<number, ItemResult>;
  /** Sent requests without a result at the end of the file: at most one transaction or one record. */
  open: number[];
  openIsUndo: boolean;
};

/** Returns null for an empty line, and for an incomplete one after a crash. */
const parseLine = (text: string) =>
  parseIfJson(text) === undefined ? null : storedResult.readOr(text, null);

export async function loadPlanResults(files: PartialRestoreFiles, id: string): Promise<PlanResults> {
  const results: PlanResults = { byItem: new Map(), open: [], openIsUndo: false };
  let open = new Set<number>();
  for await (const { text } of files.readLines(id, "results")) {
    const line = parseLine(text);
    if (line === null) continue;
    if ("sent" in line) {
      open = new Set(line.sent);
      results.openIsUndo = line.undo;
    } else {
      const { n, ...result } = line;
      results.byItem.set(n, result);
      open.delete(n);
    }
  }
  results.open = [...open];
  return results;
}

/** Consul's reason for the first rejected item, or null. */
export function findFirstRefusal({ byItem }: PlanResults): string | null {
  const refused = [...byItem].filter(([, { result }]) => result === "refused").sort(([a], [b]) => a - b);
  return refused[0]?.[1].text ?? null;
}

export type PlanJournal = Awaited<ReturnType<typeof openPlanJournal>>;

/** Each result is saved to disk before the next request is sent to Consul. */
export async function openPlanJournal(files: PartialRestoreFiles, id: string, isUndo: boolean) {
  const results = await loadPlanResults(files, id);
  const file = await files.openAppender(id, "results");
  // The last line may be incomplete after a crash.
  if ((await files.readFileSize(id, "results")) > 0) file.add(Buffer.from("\n"));
  return {
    results,
    /** Call it before sending. An empty list means that the previous request was never sent. */
    async recordSent(itemNumbers: readonly number[]): Promise<void> {
      file.addLine({ sent: itemNumbers, undo: isUndo });
      await file.sync();
    },
    async recordResults(newResults: readonly (ItemResult & { n: number })[]): Promise<void> {
      for (const line of newResults) {
        file.addLine(line);
        const { n, ...result } = line;
        results.byItem.set(n, result);
      }
      await file.sync();
    },
    [Symbol.asyncDispose]: () => file.close(),
  };
}
