import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import { toRepoPath } from "./checkout.ts";
import { withLock } from "./lock.ts";

const name = `test-${process.pid}`;
const file = toRepoPath(".cache", "locks", name);

describe("the lock of a checkout", () => {
  it("makes a second process wait for the first, and reports it once", async () => {
    const order: string[] = [];
    const onWait = vi.fn();
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    const first = withLock(name, onWait, async () => {
      order.push("first in");
      await released;
      order.push("first out");
    });
    const second = withLock(name, release, async () => order.push("second in"));
    await Promise.all([first, second]);
    expect(order).toEqual(["first in", "first out", "second in"]);
    expect(onWait).not.toHaveBeenCalled();
    expect(existsSync(file)).toBe(false);
  });

  it("is taken over from a holder that was killed", async () => {
    const { pid } = spawnSync(process.execPath, ["--version"]);
    writeFileSync(file, String(pid));
    expect(
      await withLock(
        name,
        () => {},
        async () => "in",
      ),
    ).toBe("in");
  });

  it("is released when the work fails", async () => {
    const failing = withLock(
      name,
      () => {},
      async () => {
        throw new Error("no");
      },
    );
    await expect(failing).rejects.toThrow("no");
    expect(existsSync(file)).toBe(false);
  });
});
