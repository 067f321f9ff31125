import { writeKey } from "#testing/consul-http.ts";
import { take } from "./support/acts.ts";
import { findDifferences } from "./support/differences-page.ts";
import { expect, test } from "./support/fixtures.ts";

/** Gives Chromium the limit of WebKit. */
function limitAddressChanges(): void {
  let timesMs: number[] = [];
  for (const name of ["pushState", "replaceState"] as const) {
    const change = History.prototype[name];
    History.prototype[name] = function (...args) {
      timesMs = [...timesMs.filter((timeMs) => Date.now() - timeMs < 10_000), Date.now()];
      if (timesMs.length > 100) throw new DOMException("Too many changes", "SecurityError");
      change.apply(this, args);
    };
  }
}

// A held key repeats every 33 ms. A slower one changes the address with each step.
for (const stepMs of [33, 150])
  test(`a step every ${stepMs} ms stays within Safari's limit, and the address ends at the last row`, async ({
    page,
    world,
  }) => {
    const keys = Array.from({ length: 71 }, (_, n) => `held-${stepMs}/${100 + n}`);
    const a = await take(page, { datacenter: "dc1" });
    for (const key of keys) await writeKey(world.dc1, key, "new");
    await page.clock.install();
    await page.addInitScript(limitAddressChanges);
    await page.goto(`/comparisons?a=${a}&b=live&pattern=held-${stepMs}/`);
    const { tree, line } = findDifferences(page);
    await line(/^held-\d+\/, /).click();
    await line(`${keys[0]}, Added`).click();
    await tree.focus();
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 15_000);
    for (const _ of keys.slice(1)) {
      await page.keyboard.down("ArrowDown");
      await page.clock.runFor(stepMs);
    }
    await page.clock.resume();
    const lastKey = keys.at(-1) ?? "";
    await expect(page).toHaveURL(
      (url) => url.searchParams.get("key") === Buffer.from(lastKey).toString("base64url"),
    );
    await expect(line(`${lastKey}, Added`)).toHaveAttribute("aria-selected", "true");
  });
