import { expect, it } from "vitest";
import type { Inspection } from "#core/engine/archive/contract.ts";
import { findLiveVersion, resolveSnapshotVersion } from "./snapshot-version.ts";

/** Consul has this record type since 1.13. */
const peering = 35;

const inspect = (versions: (string | null)[], types: number[] = []) =>
  ({
    servers: versions.map((version) => ({ version })),
    types: types.map((type) => ({ type, name: "", count: 1 })),
    configEntriesByKind: { names: [] },
  }) as unknown as Inspection;

it.each<[string, Inspection, string | null]>([
  ["is that of the oldest server", inspect(["1.21.4", "1.8.7", "1.10.0"], [peering]), "1.8.7"],
  ["is unknown while a server isn't in the catalog", inspect([null, "1.21.4"]), null],
  ["is unknown if the catalog has none of the servers", inspect([null, null]), null],
  [
    "is unknown while the catalog has the versions of a restored snapshot",
    inspect(["1.8.7"], [peering]),
    null,
  ],
])("the live version %s", (_, inspection, version) => {
  expect(findLiveVersion(inspection)).toBe(version);
});

it.each<[string, Inspection, label: string | null, string | null]>([
  ["is that of its newest server", inspect(["1.8.7", "1.21.4"], [peering]), "1.8.7", "1.21.4"],
  ["isn't the label of a server that had left", inspect(["1.8.7"]), "1.21.4", "1.8.7"],
  ["is its label if the catalog has none of its servers", inspect([null]), "1.21.4", "1.21.4"],
  ["is its label if the catalog is outdated", inspect(["1.8.7"], [peering]), "1.21.4", "1.21.4"],
  ["isn't an older label because of an unknown record type", inspect(["1.21.4"], [50]), "1.8.7", "1.21.4"],
  ["can be unknown", inspect([]), null, null],
])("a snapshot's version %s", (_, inspection, label, version) => {
  expect(resolveSnapshotVersion(inspection, label)).toBe(version);
});
