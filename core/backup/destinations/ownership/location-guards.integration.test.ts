import { expect, it } from "vitest";
import { noResponse } from "#testing/faults/folder-faults.ts";
import { daysAgo, inTurn, prepareDeletionFixtures, type Step } from "#testing/fixtures/deletion-fixture.ts";
import type { DestinationHoldReason } from "../names.ts";
import { createCopyStore } from "../store.ts";
import { checkForWrongLocation } from "./location.ts";
import { type FoundMarker, readMarker } from "./marker.ts";

const newFixture = prepareDeletionFixtures();

const nothing = () => null;
const wroteMarker: Step = (r) => r.setDestination("a", { marker: "1/own" });
const goodCopy: Step = (r) => r.addCopies({ "s@a": {} });
const unreadCopy: Step = (r) => r.addCopies({ "s@a": { state: "waiting" } });
const damage: Step = (r) => r.damage(r.copyFile("s@a"));
const heldFor =
  (reason: DestinationHoldReason): Step =>
  (r) =>
    r.setDestination("a", { heldFor: reason });

/** Why a location without a readable marker isn't the folder of `a`, or null if it is. */
async function reasonAfter(change: Step, found: FoundMarker) {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {} });
  await fixture.addSnapshots({ s: {} });
  await change(fixture);
  const [destination, driver] = [await fixture.destination("a"), await fixture.open("a")];
  return (
    (
      await checkForWrongLocation(
        { archives: fixture.local, store: createCopyStore(fixture.db) },
        destination,
        driver,
        found,
      )
    )?.reason ?? null
  );
}

it.each<[string, Step]>([
  ["the destination is new", nothing],
  ["the destination is new, and was unreachable until now", heldFor("unreachable")],
  ["a known copy reads back", inTurn(wroteMarker, goodCopy)],
  ["it only lacks a copy that can be made again", inTurn(unreadCopy, damage)],
  ["it is a bucket, which has no mount", inTurn(wroteMarker, (r) => r.setDestination("a", { kind: "s3" }))],
])("a location without a marker is the destination if %s", async (_, change) => {
  expect(await reasonAfter(change, null)).toBeNull();
});

it.each<[string, Step]>([
  ["Snapkeep has written one", wroteMarker],
  ["the destination was on hold for files that were there", heldFor("foreign")],
  ["a good copy doesn't read back", inTurn(goodCopy, damage)],
  [
    "it lacks the only copy of a snapshot",
    inTurn(unreadCopy, damage, (r) => r.setSnapshot("s", { awayAt: daysAgo(1) })),
  ],
])("a folder without a marker counts as missing if %s", async (_, change) => {
  expect(await reasonAfter(change, null)).toBe("missing");
});

it.each<[string, Step, DestinationHoldReason | null]>([
  ["is the destination if a known copy reads back", goodCopy, null],
  ["is foreign to a new folder", nothing, "foreign"],
  ["is foreign to a new bucket", (r) => r.setDestination("a", { kind: "s3" }), "foreign"],
])("a location with an unreadable marker %s", async (_, change, reason) => {
  expect(await reasonAfter(change, "unreadable")).toBe(reason);
});

it("a folder that stops responding is neither the wrong location, nor without a marker", async () => {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: { marker: "1/own" } });
  await fixture.addSnapshots({ s: {} });
  await goodCopy(fixture);
  const driver = await fixture.open("a");
  const [store, destination] = [createCopyStore(fixture.db), await fixture.destination("a")];
  await expect(
    checkForWrongLocation(
      { archives: fixture.local, store },
      destination,
      { ...driver, open: noResponse },
      null,
    ),
  ).rejects.toThrow("respond");
  const list = () => ({ [Symbol.asyncIterator]: () => ({ next: noResponse }) });
  await expect(readMarker({ ...driver, list })).rejects.toThrow("respond");
});
