import { expect, it } from "vitest";
import { readSetting, writeSetting } from "#core/engine/db/index.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { watchUnreadableValues } from "../conditions/unreadable-values.ts";
import { createAlertStore } from "../store.ts";

const newFixture = prepareDeletionFixtures();
const scope = { clusterId: null, clusterName: "", datacenter: null };
const silence = {
  id: "q-1",
  scopes: [scope],
  startsMs: 0,
  endsMs: 1,
  reason: "",
  byName: "ada",
  clockOffsetMs: 0,
};

it.each([
  ["is whole", true, {}],
  ["has its end under another name", false, { endsMs: undefined, untilMs: 1 }],
  ["has its alert under another name", false, { scopes: [{ ...scope, alarm: {} }] }],
])("a stored silence that %s counts: %s", async (_, counts, change) => {
  const { db, clock, pass } = await newFixture();
  const text = JSON.stringify([{ ...silence, ...change }]);
  await writeSetting(db.prisma, "alerts.silences", text);
  const store = createAlertStore(db);
  const unreadable = watchUnreadableValues({ clock, log: createLogger("silent") });
  const silences = await store.listSilences().finally(unreadable.stop);
  await store.putSilencesIfChanged(silences, db.prisma);

  expect(silences).toEqual(counts ? [silence] : []);
  expect(await readSetting(db.prisma, "alerts.silences")).toBe(text);
  expect(unreadable.listNames()).toEqual(counts ? [] : ["the silences"]);
  pass(dayMs);
  expect(unreadable.listNames()).toEqual([]);
});
