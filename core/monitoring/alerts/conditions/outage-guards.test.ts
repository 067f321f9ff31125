import { expect, it } from "vitest";
import {
  aftermath,
  ago,
  asked,
  type Change,
  dc,
  gives,
  knownWith,
  offer,
} from "#testing/data/healthy-installation.ts";
import { judgeAlertOutcome } from "../outcomes/outcomes.ts";
import type { OpenAlert } from "./condition.ts";
import { findConditions } from "./find-conditions.ts";

const [usualKey, otherFormKey, offerKey] = [
  "c-1/dc1/unreachable",
  "c-1/dc1/no-leader",
  "c-1/dc1/went-back/s-1",
];
const ownKey = `c-1/dc1/outage/${Date.parse(ago(0.5))}`;
/** The keys of the open alerts, and how many hours ago each began. */
type Open = Record<string, number>;

function beside(open: Open, change: Change) {
  const alerts = Object.entries(open).map(([key, hours]) => ({ key, since: new Date(ago(hours)) }));
  return knownWith({
    ...change,
    sources: { ...change.sources, ...asked("alertStore", { listOpenAlerts: gives(alerts) }).sources },
  });
}
const find = (open: Open, change: Change) => findConditions(beside(open, change), () => expect.unreachable());

function endOf(alert: Pick<OpenAlert, "key" | "severity">, open: Open, change: Change) {
  const since = new Date(ago(open[alert.key] ?? 1));
  const words = { title: "", detail: "", actionJson: null };
  return judgeAlertOutcome(
    { ...dc, ...words, ...alert, since, condition: "unreachable" },
    beside(open, change),
  );
}

const down = { health: { state: "unreachable", since: ago(0.5), recoveredAt: ago(0.6) } };

it.each<[string, Open, string]>([
  ["no other alert", {}, usualKey],
  ["its own alert", { [usualKey]: 0.5 }, usualKey],
  ["its own alert in the other form", { [otherFormKey]: 0.5 }, otherFormKey],
  ["an earlier outage in the other form", { [otherFormKey]: 1 }, usualKey],
  ["an earlier outage in the same form", { [usualKey]: 1 }, ownKey],
  ["its own alert, after that of the earlier outage has ended", { [ownKey]: 0.5 }, ownKey],
  ["its own alert, which a clock that was set back dates earlier", { [ownKey]: 9 }, ownKey],
  ["an outage of another datacenter", { "c-1/dc2/no-leader": 0.5 }, usualKey],
])("an outage has the right key beside %s", async (_, open, key) => {
  expect((await find(open, down)).conditions).toMatchObject([
    { key, condition: "unreachable", severity: "critical" },
  ]);
});

it("the alerts of all outages stay as they are while the state is unknown", async () => {
  const { isAsBefore } = await find({ [usualKey]: 1, [ownKey]: 0.5 }, { health: { state: "unknown" } });
  expect([usualKey, ownKey].map((key) => isAsBefore({ key, condition: "unreachable" }))).toEqual([
    true,
    true,
  ]);
});

it.each([
  ["critical", "stays"],
  ["warning", "stays"],
  ["notice", "ends"],
] as const)("during the next outage, an alert that is %s has the outcome %s", async (severity, outcome) => {
  expect(await endOf({ key: usualKey, severity }, { [usualKey]: 1 }, down)).toHaveProperty("type", outcome);
});

it.each<[string, number, Open, string[]]>([
  ["the first outage", 1, {}, [usualKey]],
  ["the second outage", 0.5, {}, [ownKey]],
  ["the outage before its own alert", 1, { [offerKey]: 0.9 }, [usualKey]],
  ["neither, because its own alert is older", 1, { [offerKey]: 3 }, []],
])("an offer keeps open the alert of %s", async (_, hours, more, keys) => {
  const open = { [ownKey]: 0.49, [usualKey]: 0.99, ...more };
  const left = aftermath({ offers: [{ ...offer, since: new Date(ago(hours)) }] });
  const staying: string[] = [];
  for (const key of [usualKey, ownKey])
    if ((await endOf({ key, severity: "critical" }, open, left)).type !== "works") staying.push(key);
  expect(staying).toEqual(keys);
});

it.each<[string, object, Open, string[]]>([
  ["is a warning", {}, {}, ["warning"]],
  ["is a notice if it recurs", { isRecurring: true }, {}, ["notice"]],
  ["needs a proof", { proofText: null }, {}, []],
  ["is sent beside an outage's alert", {}, { [usualKey]: 1 }, ["warning"]],
  ["outlasts a later outage", {}, { [usualKey]: 0.5, [offerKey]: 1 }, ["warning"]],
])("the alert about going back %s", async (_, change, open, expected) => {
  const { conditions } = await find(open, asked("outages", { listOffers: gives([{ ...offer, ...change }]) }));
  expect(conditions.map(({ severity }) => severity)).toEqual(expected);
});

it("two offers share one alert, which stays until both have ended", async () => {
  const accident = { ...offer, showsAccident: true };
  const complete = { ...offer, snapshotId: "s-0", takenAt: ago(3) };
  for (const offers of [[accident, complete], [complete], [accident]]) {
    const { conditions } = await find({}, asked("outages", { listOffers: gives(offers) }));
    expect(conditions.map(({ key, detail }) => [key, detail.includes("don't restore all")])).toEqual([
      [offerKey, !offers.includes(complete)],
    ]);
  }
});

it("an outage that was too short to be sent is sent if it has lost writes, unless going back has its own alert", async () => {
  const endWith = (proofText: string | null) =>
    endOf({ key: usualKey, severity: "notice" }, {}, aftermath({ offers: [{ ...offer, proofText }] }));
  expect(await endWith(null)).toMatchObject({ type: "stays", severity: "warning", isNews: true });
  expect(await endWith(offer.proofText)).not.toHaveProperty("isNews");
});

it("the end of an outage that may have dropped config entries links to their restore", async () => {
  const outcome = await endOf(
    { key: usualKey, severity: "critical" },
    {},
    aftermath({ mayHaveDropped: true }),
  );
  expect(outcome).toMatchObject({ actionJson: expect.stringContaining("#dropped-config-entries") });
});
