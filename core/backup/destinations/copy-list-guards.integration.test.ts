import { expect, it } from "vitest";
import { createSecretBox } from "#core/kernel/encryption/secret-box.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { dc1 } from "#testing/fixtures/deletion-fixture.ts";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { type CopyListInput, copyListInput } from "./contract.ts";
import { createDrivers } from "./drivers.ts";
import { createListingTimes } from "./listing/listing-times.ts";
import { createDestinationService } from "./service.ts";

const newFixture = prepareRetentionFixtures();

/** The history asks for the copies of all its rows at once. */
it.each<[string, CopyListInput, Reach, string[]]>([
  ["one snapshot", { snapshotId: "s" }, null, ["s@a", "s@b"]],
  ["two snapshots", { snapshotId: "s,t" }, null, ["s@a", "s@b", "t@a"]],
  ["two snapshots, in one destination", { snapshotId: "s,t", destinationId: "a" }, null, ["s@a", "t@a"]],
  ["two snapshots, if they are bad", { snapshotId: "s,t", bad: true }, null, ["s@b"]],
  ["one of two datacenters", { datacenter: "dc2" }, null, ["u@a"]],
  ["two datacenters, for a role in one", { snapshotId: "t,u" }, [dc1], ["t@a"]],
])("lists the copies of %s", async (_, input, reach, ids) => {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {}, b: {} });
  await fixture.addCopies({ "s@a": {}, "s@b": { state: "gone" }, "t@a": {}, "u@a": { datacenter: "dc2" } });
  const box = createSecretBox(testChainKey);
  const service = createDestinationService({
    ...fixture,
    archivesFolder: fixture.folder,
    archives: { list: fixture.archives },
    store: fixture.copies,
    drivers: createDrivers({ ...fixture, box, targets: createTargetPolicy(false), isRehearsal: false }),
    backups: { readBackupStatus: () => Promise.reject(new Error("A list of copies needs no backups.")) },
    listingTimes: createListingTimes(fixture.clock),
    backsUpDatabase: false,
  });
  const { rows } = await service.listCopies(copyListInput.parse(input), reach, true);
  expect(rows.map(({ id }) => id).sort()).toEqual(ids);
});
