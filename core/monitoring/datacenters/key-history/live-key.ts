import type { z } from "zod";
import type { HistoryStep, KeyHistory } from "#core/inspect/contents/contract.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { LiveKeyComparison, liveKeyInput } from "../contract.ts";
import { joinSentences } from "../phrase.ts";
import { toStepRowId } from "./key-timeline.ts";
import { type ReadLiveKeyDeps, readLiveKey } from "./read-live-key.ts";
import { createVersionDigestReader, hashKeyVersion, type VersionDigestDeps } from "./version-digests.ts";

type Deps = ReadLiveKeyDeps &
  VersionDigestDeps & { contents: Pick<ContentsService, "readKeyHistory">; clock: Clock };
type VersionMatch = { version: HistoryStep | null; uncompared: HistoryStep[] };

/** After this time, no further archive is opened. The next request continues, because the checksums stay in memory. */
const compareBudgetMs = 5_000;

const createUnknownLiveKey = (text: string): LiveKeyComparison => ({
  state: "unknown",
  versionId: null,
  text,
});

function describeMatch({ version, uncompared }: VersionMatch, nowMs: number): string {
  if (version !== null) return `Consul has the version from ${formatUtcShort(version.takenAt, nowMs)}.`;
  if (uncompared.length === 0) return "No listed version has the same value and flags.";
  return `Snapkeep could not compare it with ${formatCountWithNoun(uncompared.length, "version")} of the same size.`;
}

function toLiveKey(
  { steps: [newest], searchedUntil }: KeyHistory,
  match: VersionMatch,
  nowMs: number,
): LiveKeyComparison {
  const snapshot = `the ${formatUtcShort(searchedUntil, nowMs)} snapshot`;
  const versionId = match.version && toStepRowId(match.version);
  const matchText = describeMatch(match, nowMs);
  if (newest === undefined || newest.change === "removed")
    return { state: "added", versionId, text: joinSentences(`The key isn't in ${snapshot}.`, matchText) };
  if (match.version === newest)
    return { state: "unchanged", versionId, text: `Consul has the same value as ${snapshot}.` };
  if (match.uncompared.includes(newest))
    return { state: "unknown", versionId, text: "The key exists, but its latest version could not be read." };
  return { state: "changed", versionId, text: joinSentences(`The key differs from ${snapshot}.`, matchText) };
}

/** Compares a key in Consul with its versions by value, because a restore gives an old value a new index. */
export function createLiveKeyComparer(deps: Deps) {
  const { contents, clock } = deps;
  const readDigest = createVersionDigestReader(deps);

  async function findVersionMatchingLiveKey(
    { steps, last }: KeyHistory,
    name: string,
    { value, flags }: { value: Buffer; flags: string },
  ): Promise<VersionMatch> {
    const liveDigest = hashKeyVersion(value, flags);
    const endsMs = clock.monotonicMs() + compareBudgetMs;
    const uncompared: HistoryStep[] = [];
    for (const [position, step] of steps.entries()) {
      if (step.change === "removed" || step.valueBytes !== value.length) continue;
      // The last snapshot with a version is the most likely one to be on the archive disk still.
      const { snapshotId } = (position === 0 ? last : steps[position - 1]?.before) ?? step;
      const digest = clock.monotonicMs() < endsMs ? await readDigest(snapshotId, name) : null;
      if (digest === liveDigest) return { version: step, uncompared };
      if (digest === null) uncompared.push(step);
    }
    return { version: null, uncompared };
  }

  /** Consul's answer is about the default namespace, so it can't speak for a key of another one. */
  async function isInDefaultNamespace(snapshotId: string, name: string): Promise<boolean> {
    const entries = await (await contents.openForSinglePass(snapshotId, null))?.kv.findAll(name);
    const names = entries?.flatMap(({ namespace, partition }) => [namespace, partition]);
    return names?.every((namespace) => namespace === "" || namespace === "default") ?? false;
  }

  return async function compareLiveKey(input: z.output<typeof liveKeyInput>): Promise<LiveKeyComparison> {
    const { key: name, ...dc } = input;
    const history = await contents.readKeyHistory({ ...dc, name });
    if (history.kind !== "key" || history.last === null)
      return createUnknownLiveKey("None of the searched snapshots has a key with this name.");
    if (!(await isInDefaultNamespace(history.last.snapshotId, name)))
      return createUnknownLiveKey("Snapkeep only reads keys in the default namespace and partition.");
    const live = await readLiveKey(deps, dc, name);
    if (live === "absent")
      return { state: "missing", versionId: null, text: "Consul has no key with this name." };
    if ("problem" in live) return createUnknownLiveKey(live.problem);
    return toLiveKey(history, await findVersionMatchingLiveKey(history, name, live), clock.nowMs());
  };
}
