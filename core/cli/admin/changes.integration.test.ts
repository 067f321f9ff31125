import { expect, it, onTestFinished, vi } from "vitest";
import {
  deleteTree,
  openPartialRestoreFixture,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { testEnv } from "#testing/runtime.ts";
import type { CommandIo } from "../io.ts";
import { run } from "./changes.ts";

async function changes(...args: string[]): Promise<string> {
  let text = "";
  const write = async (more: string) => {
    text += more;
  };
  await run(args, { out: { write }, errors: { write } } as CommandIo);
  return text;
}

it("lists the same losses as the API, also those since the latest snapshot", async () => {
  const keys = Array.from({ length: 12 }, (_, at) => ({ key: `payments/routes/${at}`, value: "x" }));
  const fixture = await openPartialRestoreFixture((target) => writeKeys(target, keys));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await fixture.close();
  });
  const snapkeep = fixture.snapkeep();
  await deleteTree(fixture.target, "payments/");
  await snapkeep.runtime.checkLive();
  for (const [name, value] of Object.entries(testEnv(fixture.options, snapkeep.dataFolder)))
    vi.stubEnv(name, value);

  const [state] = (await snapkeep.execute("losses.list", {})).datacenters;
  expect(JSON.parse(await changes("--format", "json"))).toMatchObject({
    losses: state?.losses,
    checks: [state?.check],
  });
  expect(await changes()).toMatch(
    new RegExp(`dc1 +12 keys .* ${fixture.snapshotId} +payments/routes/$`, "m"),
  );
});
