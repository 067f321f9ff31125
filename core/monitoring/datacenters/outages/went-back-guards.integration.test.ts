import { expect, it } from "vitest";
import { countLastingRecords } from "#core/engine/archive/changes/index.ts";
import type { LossOutline } from "#core/inspect/changes/index.ts";
import { createChoiceStore, createSnapshotToRestoreFinder } from "#core/restore/full/index.ts";
import { replay, type State, toHistory, type Write } from "#testing/data/raft-history.ts";
import { restoreRow } from "#testing/fixtures/approval-fixture.ts";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { allIds, openTracker, snapshotOf } from "#testing/fixtures/outage-rows.ts";
import { listOpenOffers } from "./offers.ts";
import { detectAndRecordLostWrites } from "./went-back.ts";

const openFixture = prepareDeletionFixtures();
const newIds = ["s8", "s9"];
const keys = (count: number, value: number | null): Write[] =>
  Array.from({ length: count }, (_, at) => ({ kind: "kv", name: `shop/${at}`, value }));
/** The night's file has 40 keys, of which one was rotated before the complete snapshot. */
const night = keys(40, 1);
const complete = [...night, ...keys(1, 2)];
const restored = (file: Write[], raftIndex = 200): State => ({ ...replay(file), raftIndex });
const deleting = (count: number) => replay([...complete, ...keys(count, null)]);
const empty = restored([], 5);
const few = [...keys(3, 1), ...keys(1, 2)];

/** Judges one snapshot after the other. Their IDs are `0`, `1` and so on, and all but the first have these servers. */
async function judgeInTurn(
  states: State[],
  serverIds: string[],
  {
    afterFirst,
    beforeLast,
    losses = [],
  }: { afterFirst?: Step; beforeLast?: Step; losses?: LossOutline[] } = {},
) {
  const scene = await openTracker(await openFixture());
  const indexOf = async (id: string) => (await toHistory(states[Number(id)] ?? expect.unreachable())).index;
  const countsOf = async (id: string) => countLastingRecords(await indexOf(id));
  const findToRestore = createSnapshotToRestoreFinder({
    store: createChoiceStore(scene.db),
    snapshots: { get: () => expect.unreachable(), findLatestSuggested: () => expect.unreachable() },
    readRecordCounts: countsOf,
    listOpenLargeLosses: async () => [],
    readCountChanges: async () => ({ intended: [], refills: [], restores: [], openLargeLosses: [] }),
  });
  const deps = {
    store: scene.store,
    contents: { openForSinglePass: indexOf },
    readRecordCounts: countsOf,
    findToRestore,
    lossesSince: async () => losses,
  };
  for (const [at, { raftIndex }] of states.entries()) {
    if (at === states.length - 1) await beforeLast?.(scene);
    await scene.addSnapshots({ [at]: snapshotOf(at === 0 ? allIds : serverIds, 6 - at, raftIndex) });
    await detectAndRecordLostWrites(deps, dc1, String(at), scene.tracker.recordProof);
    if (at === 0) await afterFirst?.(scene);
  }
  return scene;
}
type Scene = Awaited<ReturnType<typeof openTracker>>;
type Step = (scene: Scene) => Promise<void>;

it.each<[string, State[], string[], string[]]>([
  ["new servers got an older file", [restored(night)], newIds, ["0"]],
  ["new servers got the latest file", [restored(complete)], newIds, []],
  ["new servers are empty", [empty], newIds, []],
  ["new servers only have what applications wrote", [restored(keys(3, 9), 8)], newIds, []],
  ["empty new servers then got an older file", [empty, restored(night)], newIds, ["0"]],
  ["empty new servers then got the latest file", [empty, restored(complete)], newIds, []],
  ["empty new servers then got a depleted file", [empty, restored(keys(12, 1))], newIds, []],
  ["the old servers are empty", [empty], allIds, ["0"]],
  ["they then got an older file", [empty, restored(night)], allIds, ["0"]],
  ["they then got the latest file", [empty, empty, restored(complete)], allIds, []],
  ["they lost that, too, and got it again", [empty, restored([], 3), restored(complete)], allIds, []],
  ["a wipe was repaired with the latest file", [deleting(40), restored(complete)], allIds, []],
  ["a wipe was repaired with an older file", [deleting(40), restored(night)], allIds, ["0"]],
  ["a wipe was repaired with a depleted file", [deleting(40), restored(keys(12, 1))], allIds, ["0"]],
  ["a depleted datacenter was repaired", [deleting(25), restored(complete)], allIds, []],
  ["it got a file with only a few more keys", [deleting(21), restored(keys(25, 1))], allIds, ["0"]],
  [
    "a depleted datacenter went back, and still is",
    [deleting(26), restored([...complete, ...keys(25, null)])],
    allIds,
    ["1"],
  ],
  ["a deletion that depleted nothing was reverted", [deleting(5), restored(complete)], allIds, ["1"]],
])("offers the right snapshot if %s", async (_, later, serverIds, offered) => {
  const { offeredIds } = await judgeInTurn([replay(complete), ...later], serverIds);
  expect(await offeredIds()).toEqual(offered);
});

it.each<[string, State[], string[], string[]]>([
  ["is on empty new servers", [empty], newIds, []],
  ["was wiped and repaired", [replay([...few, ...keys(3, null)]), restored(few)], allIds, []],
  ["was empty, and got an older file", [empty, restored(keys(3, 1))], newIds, ["0"]],
  [
    "was empty, and an application wrote one key",
    [restored([], 2), replay([...few, ...keys(3, null), ...keys(1, 9)])],
    allIds,
    ["0"],
  ],
])(
  "offers the right snapshot of a datacenter with three keys that %s",
  async (_, later, serverIds, offered) => {
    const { offeredIds } = await judgeInTurn([replay(few), ...later], serverIds);
    expect(await offeredIds()).toEqual(offered);
  },
);

it("the raft index of empty servers isn't used as the fork index of the file that was restored onto them", async () => {
  const outage = { ...dc1, since: daysAgo(5.5) };
  const { store } = await judgeInTurn([replay(complete), empty, restored(night)], allIds, {
    async afterFirst(scene) {
      await scene.store.begin(outage, allIds);
      await scene.store.end(outage, { offer: "behind", snapshotId: "0", forkIndex: 1 }, daysAgo(0));
    },
  });
  expect(await store.listOpenOrOffered()).toMatchObject([{ snapshotId: "0", forkIndex: null }]);
});

const folder = (name: string, value: number | null): Write[] =>
  Array.from({ length: 12 }, (_, at) => ({ kind: "kv", name: `${name}/${at}`, value }));
const record = (kind: Write["kind"], value: number | null): Write => ({ kind, name: "web", value });
const file = [
  ...night,
  ...folder("web", 1),
  ...folder("auth", 1),
  record("acl-token", 1),
  record("config-entry", 1),
];
const older = [...night, ...folder("auth", 1)];
const morning = [...file, ...keys(1, 2)];
const dropped = [...morning, ...folder("web", null)];
const hotfixed = [...dropped, ...keys(1, 3)];
const wiped = [...dropped, ...folder("auth", null), ...keys(40, null)];

function lossOf(name: string, snapshotId = "0"): LossOutline {
  const text = `${name}/`;
  const place = { text, keyId: Buffer.from(text).toString("base64url"), isFolder: true, isUtf8: true };
  const parts = [{ kind: "kv" as const, place, count: 12, of: 12, names: [], selections: [] }];
  return {
    snapshotId,
    missingInId: String(Number(snapshotId) + 1),
    parts,
    originalParts: null,
    lostCounts: [],
  };
}
const webLoss = [lossOf("web")];

/** The offers in their order. `!` marks a snapshot that shows an accident. */
async function offersIn(scene: Scene): Promise<string> {
  const offers = await listOpenOffers(scene, await scene.store.listOpenOrOffered());
  return offers.map(({ snapshotId, proof }) => `${snapshotId}${proof?.showsAccident ? "!" : ""}`).join(" ");
}

it.each<[string, Write[][], Write[], LossOutline[], string]>([
  ["a hotfix followed the loss", [hotfixed], file, webLoss, "1! 0"],
  ["a key was added", [[...dropped, record("kv", 1)]], file, webLoss, "1! 0"],
  ["a token was deleted", [[...dropped, record("acl-token", null)]], file, webLoss, "1! 0"],
  ["a config entry was deleted", [[...dropped, record("config-entry", null)]], file, webLoss, "1! 0"],
  ["only keys were deleted", [dropped], file, webLoss, "0"],
  ["the file has all earlier writes", [hotfixed], morning, webLoss, "1!"],
  ["it has them, and only keys were deleted", [dropped], morning, webLoss, ""],
  ["the deletion was no warning", [hotfixed], file, [], "1"],
  ["the loss is in another folder", [hotfixed], file, [lossOf("auth")], "1"],
  ["the loss came after the snapshot", [hotfixed], file, [lossOf("web", "1")], "1"],
  ["the file lacks the folder, too", [hotfixed], dropped, webLoss, "1"],
  ["a token was revoked after a wipe", [[...wiped, record("acl-token", null)]], morning, [], "1!"],
  ["an older file caused the loss", [older, older], morning, webLoss, ""],
  ["people then worked with that file's data", [older, [...older, ...keys(2, 5)]], morning, webLoss, "2!"],
  ["applications wrote to empty servers", [keys(2, 9), keys(3, 9)], file, webLoss, "0"],
  [
    "each of two losses had a hotfix",
    [hotfixed, [...hotfixed, ...folder("auth", null), ...keys(1, 4)]],
    file,
    [lossOf("auth", "1"), ...webLoss],
    "2! 1! 0",
  ],
])(
  "after a repair with a file, offers the right snapshots if %s",
  async (_, between, repair, losses, offers) => {
    const states = [replay(morning), ...between.map(replay), restored(repair)];
    expect(await offersIn(await judgeInTurn(states, allIds, { losses }))).toBe(offers);
  },
);

it.each([
  [hotfixed, "1! 0"],
  [dropped, "0"],
])(
  "an offer that the leader's index has caused is corrected, and keeps its alert (%#)",
  async (accident, offers) => {
    const scene = await judgeInTurn([morning, accident, file].map(replay), allIds, {
      losses: webLoss,
      async beforeLast({ store, tracker }) {
        const check = { raftIndex: file.length, serverIds: allIds, takenAt: daysAgo(4.5), durationMs: 0 };
        await tracker.recordProof(
          dc1,
          (await store.findTakenSnapshot(dc1, "1")) ?? expect.unreachable(),
          check,
        );
      },
    });
    expect(await offersIn(scene)).toBe(offers);
    expect((await scene.store.listOpenOrOffered())[0]?.proof).toMatchObject({
      snapshotId: "0",
      newestSnapshotId: "1",
    });
  },
);

it("a stale snapshot from after the accident only replaces the snapshot that shows it", async () => {
  const scene = await judgeInTurn([morning, dropped, file].map(replay), allIds, {
    losses: webLoss,
    async beforeLast({ addSnapshots, check }) {
      await addSnapshots({ stale: { ...snapshotOf(allIds, 4.5, 120), state: "stale" } });
      await check({ state: "no_leader", sinceMs: daysAgo(4.6).getTime() });
      await check({ state: "ok" });
    },
  });
  expect(await offersIn(scene)).toBe("stale! 0");
});

it("two offers count as one time of going back", async () => {
  const states = [
    replay(morning),
    replay(hotfixed),
    ...[200, 190, 180].map((index) => restored(file, index)),
  ];
  const { store } = await judgeInTurn(states, allIds, { losses: webLoss });
  expect((await store.listOpenOrOffered()).map(({ proof }) => proof?.isRecurring)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

it.each([
  ["has shown the hotfix in its preflight", replay([...hotfixed, ...folder("auth", null)]), ""],
  ["went onto empty servers", empty, "1!"],
])("judges the snapshot of an accident before a restore by Snapkeep that %s", async (_, target, offers) => {
  const scene = await judgeInTurn([replay(morning), replay(hotfixed), target, restored(morning)], allIds, {
    losses: [lossOf("auth", "1"), ...webLoss],
    async beforeLast({ db }) {
      await db.prisma.outage.deleteMany();
      const times = { firstByteSentAt: daysAgo(3.5), finishedAt: daysAgo(3.5) };
      await db.prisma.restore.create({ data: restoreRow("r-1", { ...dc1, ...times, snapshotId: "0" }) });
    },
  });
  expect(await offersIn(scene)).toBe(offers);
});
