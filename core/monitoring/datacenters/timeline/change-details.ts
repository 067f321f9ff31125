import type { z } from "zod";
import type { CountedChange } from "#core/inspect/changes/index.ts";
import { groupBy } from "#core/kernel/collections/group-by.ts";
import type { ChangeDetails, ChangeLine, changeDetailsInput } from "../contract.ts";
import type { DatacenterStore } from "../store.ts";
import { type ChangeDigestReader, sortLargestFirst } from "./change-digests.ts";
import { describeBackground, formatChangeCounts, sumCounts, toSubjectPhrase } from "./change-text.ts";
import { formatWithinChanges, preselectForUndo } from "./preselection.ts";
import { toSnapshotOrigin } from "./timeline-rows.ts";

type Deps = { store: DatacenterStore; goodAmong: (ids: string[]) => Promise<ReadonlySet<string>> };

const firstLinesMax = 4;

/** One line for each key, folder and record type, the largest first. */
function buildChangeLines(changes: readonly CountedChange[]): ChangeLine[] {
  const groups = [...groupBy(changes, ({ kind, name }) => `${kind} ${name}`).values()];
  return sortLargestFirst(groups.map((group) => ({ group, count: sumCounts(group) }))).map(({ group }) => {
    const { scope = "unnamed", kind = "kv", name = "" } = group[0] ?? {};
    const counts = formatChangeCounts(group);
    return {
      type: scope === "key" ? "key" : scope === "kind" ? "records" : "folder",
      title: toSubjectPhrase({ kind, name }),
      countText:
        scope === "key" && group.length === 1
          ? counts.replace(/^1 ./, (start) => start.slice(2).toUpperCase())
          : counts,
      within: formatWithinChanges(group),
    };
  });
}

/** What one snapshot has changed, and what undoes it. It only reads the summary, so both snapshots can be gone. */
export function createChangeDetailsReader({ store, goodAmong }: Deps, digestReader: ChangeDigestReader) {
  return async function readChangeDetails({
    snapshotId,
    lines: extent,
    ...dc
  }: z.output<typeof changeDetailsInput>): Promise<ChangeDetails> {
    const summary = await store.findChangeSummary(dc, snapshotId);
    if (summary === null || summary.beforeId === null || summary.beforeAt === null) return { change: null };
    const digest = (await digestReader.readDigests(dc, [summary])).get(snapshotId);
    if (digest === undefined) return { change: null };
    const { beforeId } = summary;
    const keptIds = await goodAmong([snapshotId, beforeId]);
    const before = keptIds.has(beforeId) ? await store.findSnapshot(beforeId) : null;
    const [classified] = extent === "all" ? await digestReader.readClassifiedChanges(dc, [summary]) : [];
    const lines = buildChangeLines(digest.foreground);
    return {
      change: {
        snapshotId,
        takenAt: summary.takenAt.toISOString(),
        isKept: keptIds.has(snapshotId),
        before: {
          snapshotId: beforeId,
          takenAt: summary.beforeAt.toISOString(),
          isKept: before !== null,
          origin: before && toSnapshotOrigin(before),
        },
        within: preselectForUndo(digest),
        lineCount: lines.length,
        types: [...new Set(digest.foreground.map(({ change }) => change))],
        lines: extent === "all" ? lines : lines.slice(0, firstLinesMax),
        background: {
          title: describeBackground(digest.background),
          count: sumCounts(digest.background),
          lines: buildChangeLines(classified?.background ?? []),
        },
      },
    };
  };
}
