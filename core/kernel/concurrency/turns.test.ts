import { expect, it } from "vitest";
import { createTurns } from "./turns.ts";

it("work waits for earlier work with its key, also if that fails, and not for other keys", async () => {
  const { inTurn, idle } = createTurns();
  const ended: string[] = [];
  let fail = (_: Error): void => undefined;
  const failure = new Promise<void>((_, reject) => {
    fail = reject;
  });
  const first = inTurn(() => failure, "dc1");
  void inTurn(async () => ended.push("dc1"), "dc1");
  await inTurn(async () => ended.push("dc2"), "dc2");
  expect(ended).toEqual(["dc2"]);
  fail(new Error("no leader"));
  await idle();
  expect(ended).toEqual(["dc2", "dc1"]);
  await expect(first).rejects.toThrow("no leader");
});
