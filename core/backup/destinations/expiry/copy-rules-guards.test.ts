import { expect, it } from "vitest";
import type { RetentionRules } from "#core/backup/retention/index.ts";
import { noRules } from "#core/backup/retention/names.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { copyOf as goodCopy } from "#testing/data/held-copy.ts";
import type { RetainedCopy } from "../queries/retained-copies-sql.ts";
import {
  computeGuaranteedKeepTimes,
  planMissingCopies,
  selectCopiesToDelete,
  withCopyClocks,
} from "./copy-rules.ts";

type Change = Partial<RetainedCopy>;
const now = Date.parse("2026-12-19T12:30Z");
const copyOf = (id: string, takenAt: number, change: Change): RetainedCopy =>
  goodCopy(takenAt, { id, snapshotId: id, ...change });
/** Two copies of the same day, three days ago. */
const pair = (old: Change, latest: Change = {}) => [
  copyOf("old", now - 3 * dayMs - hourMs, old),
  copyOf("latest", now - 3 * dayMs, latest),
];
const ids = (copies: readonly RetainedCopy[]) => copies.map(({ id }) => id);
const rules = { ...noRules, daily: 7, leastDays: 1 };
const waiting = { state: "waiting" } as const;
const expired = { state: "expired" } as const;

it.each<[string, RetainedCopy[], string[]]>([
  ["a later one replaces it", pair({}), ["old"]],
  ["the later one doesn't exist yet", pair({}, waiting), []],
  ["the later one was deleted", pair({}, expired), []],
  ["the later one is stale", pair({}, { isStale: true }), []],
  ["it doesn't exist yet", pair(waiting), []],
  ["it is needed", pair({ isNeeded: true }), []],
  ["its restore is proven", pair({ isProven: true }), []],
  ["it was only copied today", pair({ receivedAt: now }), []],
  ["it is below the minimum age by the clock that dated it", pair({ nowByItsClock: now - 3 * dayMs }), []],
  ["the clock was set back between the two", pair({}, { clockSetBacks: 1 }), []],
])("a destination's own rules delete the right copies if %s", (_, copies, going) => {
  expect(ids(selectCopiesToDelete(copies, { rules, outliveDays: 30 }, now))).toEqual(going);
});

const left = { leftAt: now - 2 * dayMs };
it.each<[string, RetainedCopy[], string[]]>([
  ["its snapshot was deleted long enough ago", pair(left), ["old"]],
  ["its snapshot was deleted a millisecond too recently", pair({ leftAt: left.leftAt + 1 }), []],
  ["its snapshot exists", pair({}), []],
  ["the snapshots of all were deleted", pair(left, left), ["old"]],
  ["the later one is stale", pair(left, { isStale: true }), []],
])("a destination without rules deletes the right copies if %s", (_, copies, going) => {
  expect(ids(selectCopiesToDelete(copies, { rules: null, outliveDays: 2 }, now))).toEqual(going);
});

it.each<[string, RetainedCopy[], Partial<RetentionRules>, string[], string[]]>([
  ["a later copy exists", pair(waiting), {}, ["old"], []],
  ["a later copy is planned", pair(waiting, waiting), {}, ["old"], []],
  ["the later copy has failed", pair(waiting, { ...waiting, hasFailed: true }), {}, [], []],
  ["the later copy is wanted again", pair(waiting, expired), {}, ["old"], ["latest"]],
  ["the later copy can't be created again", pair(waiting, { ...expired, hasSource: false }), {}, [], []],
  ["both exist", pair({}), {}, [], []],
  ["no rule wants the deleted one", pair(expired), {}, [], []],
  ["a rule wants the deleted one", pair(expired), { last: 2 }, [], ["old"]],
])("the right copies are skipped and created again if %s", (_, copies, more, spared, wanted) => {
  const made = planMissingCopies(copies, { ...rules, ...more }, now);
  expect([ids(made.spared), ids(made.wanted)]).toEqual([spared, wanted]);
});

const weekLater = Date.parse("2026-12-23T00:00Z");
it.each<[string, Change, number]>([
  ["exists", {}, 0],
  ["is planned", waiting, 0],
  ["was deleted", expired, weekLater],
])(
  "a copy is only guaranteed to stay if no later one can replace it: the later one %s",
  (_, later, until) => {
    expect(computeGuaranteedKeepTimes(pair({}, later), rules, now).get("old")).toBe(until);
  },
);

it.each<[string, Change, number | null]>([
  [
    "counts by the time that Snapkeep saw pass",
    { leftAt: now - dayMs, leftSeenAt: now - dayMs },
    now + 8 * dayMs,
  ],
  ["counts by the wall clock if that is all there is", { leftAt: now - dayMs }, now - dayMs],
  ["doesn't start while the snapshot exists", {}, null],
])("after the clock jumped ahead, the time since a deletion %s", (_, change, leftAt) => {
  const [old] = withCopyClocks(pair(change), { wallMs: now + 9 * dayMs, seenMs: now });
  expect(old).toMatchObject({ leftAt, nowByItsClock: now });
});

it.each([
  [hourMs, 0],
  [hourMs + 1, 1],
])(
  "a copy whose snapshot arrived %i ms after it was taken counts %i backward clock changes",
  (lateMs, clockSetBacks) => {
    const beforeSetBack = copyOf("before", now + dayMs, { seenAt: now - dayMs });
    const late = copyOf("late", now - lateMs, { startedAt: now, seenAt: now });
    expect(withCopyClocks([beforeSetBack, late], { wallMs: now, seenMs: now })).toMatchObject([
      { clockSetBacks: 1 },
      { clockSetBacks },
    ]);
  },
);
