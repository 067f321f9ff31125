// A datacenter that deletes all the time, and an accident in the middle of that. The names are those of record-state.ts.
import { type ConsulTarget, callConsul, writeKey } from "../consul-http.ts";
import { deleteTree, writeKeys } from "../fixtures/partial-restore-fixture.ts";

const keysIn = (folder: string, count: number) =>
  Array.from({ length: count }, (_, at) => ({ key: `${folder}${at}`, value: "x" }));

const gateway = "terminating-gateway/shop";
/** Deleted on purpose, before the accident deletes the rest of its config entry. */
export const retiredService = `${gateway}|retired`;
/** The accident overwrites it, and a colleague repairs it while the list of differences is open. */
export const hotfixedKey = "app/hotfixed";

/** Whether the accident deletes this record, old or new. Previews and leases are deleted in the same hour. */
export const isOfShop = (name: string): boolean =>
  name.startsWith("tenants/shop/") || name.startsWith(gateway);

export function createRoutineWeek(target: ConsulTarget) {
  let round = 0;
  const writeGateway = (...names: string[]) =>
    callConsul(target, "PUT", "/v1/config", {
      Kind: "terminating-gateway",
      Name: "shop",
      Services: names.map((Name) => ({ Name })),
    });
  /** `myapp/` is another team's, and only resembles `app/`. */
  const writeSettings = (value: string) =>
    writeKeys(
      target,
      [hotfixedKey, "myapp/flag"].map((key) => ({ key, value })),
    );

  /** Replaces the preview beside the shop, and the leases in a folder that survives. */
  async function turnOver(): Promise<void> {
    const removed = [`tenants/preview-${round}/`, `leases/${round}-`];
    await callConsul(
      target,
      "PUT",
      "/v1/txn",
      removed.map((Key) => ({ KV: { Verb: "delete-tree", Key } })),
    );
    round += 1;
    await writeKeys(target, [...keysIn(`tenants/preview-${round}/`, 12), ...keysIn(`leases/${round}-`, 10)]);
  }

  return {
    turnOver,
    async begin(): Promise<void> {
      await deleteTree(target, "");
      await writeKeys(target, [...keysIn("tenants/blog/", 50), ...keysIn("tenants/shop/", 11)]);
      await writeSettings("good");
      await writeGateway("old", "retired");
    },
    async addYoungRecords(): Promise<void> {
      await writeKey(target, "tenants/shop/young", "x");
      await writeGateway("old", "retired", "young");
    },
    retireService: () => writeGateway("old", "young"),
    async haveAccident(): Promise<void> {
      await deleteTree(target, "tenants/shop/");
      await callConsul(target, "DELETE", `/v1/config/${gateway}`);
      await writeSettings("bad");
    },
    hotfix: () => writeKey(target, hotfixedKey, "hotfix"),
  };
}
