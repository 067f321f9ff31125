import { afterAll, expect, it } from "vitest";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime } from "#testing/runtime.ts";

// Sends requests twice, as a client does that got no response.

const closed = await startClosedServer();
const snapkeep = await startRuntime({ consulAddress: "" });
const folder = makeTempFolder("snapkeep-repeated-");
afterAll(async () => {
  await snapkeep.remove();
  closed.stop();
  removeTempFolder(folder);
});

const saveDestination = (name: string, path: string, id?: string) =>
  snapkeep.execute("copies.saveDestination", { id, name, enabled: false, config: { kind: "folder", path } });
const channel = { name: "chat", enabled: false, config: { kind: "slack", url: closed.url } } as const;

it("a location has one destination, however its path is written", async () => {
  const { id } = await saveDestination("nas", `${folder}/nas`);
  const conflict = `conflict: The destination nas (${id}) already uses this location.`;
  expect(await refusal(saveDestination("nas", `${folder}/nas`))).toBe(conflict);
  expect(await refusal(saveDestination("other", `${folder}//nas/`))).toBe(conflict);
  const usb = await saveDestination("usb", `${folder}/usb`);
  expect(await refusal(saveDestination("usb", `${folder}/nas`, usb.id))).toBe(conflict);
  await saveDestination("nas", `${folder}/nas/`, id);
  const { destinations } = await snapkeep.execute("copies.destinations", {});
  expect(destinations.map(({ place }) => place).sort()).toEqual([`${folder}/nas/`, `${folder}/usb`]);
});

it("an equal channel is refused, and one for other alerts isn't", async () => {
  const { id } = await snapkeep.execute("alerts.saveChannel", channel);
  expect(await refusal(snapkeep.execute("alerts.saveChannel", channel))).toBe(
    `conflict: The channel chat (${id}) already has these settings.`,
  );
  await snapkeep.execute("alerts.saveChannel", { ...channel, id });
  await snapkeep.execute("alerts.saveChannel", { ...channel, leastSeverity: "critical" });
  expect((await snapkeep.execute("alerts.channels", {})).channels).toHaveLength(2);
});

it("of two removals at once, the second finds nothing", async () => {
  const { id } = await snapkeep.execute("alerts.saveChannel", { ...channel, name: "twice" });
  const results = await Promise.allSettled(
    [1, 2].map(() => snapkeep.execute("alerts.removeChannel", { id })),
  );
  expect(results.map((result) => (result.status === "rejected" ? result.reason.code : "ok")).sort()).toEqual([
    "not_found",
    "ok",
  ]);
  expect(JSON.stringify(await snapkeep.auditRows())).not.toContain("Internal error");
});
