import { findFileMark } from "#core/kernel/text/file-mark.ts";
import type { SnapshotRecord } from "../store.ts";

/** What a file's name says about its snapshot. Its staleness is unknown, which is above any limit. */
export function toFileMarkColumns(name: string): Pick<SnapshotRecord, "source" | "maxStaleMs"> {
  const mark = findFileMark(name);
  return { source: mark === "safety" ? "safety" : "upload", maxStaleMs: mark === "stale" ? 0 : null };
}
