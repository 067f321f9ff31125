import { test as base, expect, type Page } from "@playwright/test";
import { seedWorld } from "#testing/consul/consul-seed-world.ts";
import type { ConsulTarget } from "#testing/consul-http.ts";
import { type Federation, startConsulFederation } from "#testing/consul-wan.ts";
import { type Snapkeep, signUp, startSnapkeep } from "./snapkeep.ts";

/** Shared by a worker's tests: two real datacenters with ACLs, and a Snapkeep that knows the first one. */
export type World = {
  snapkeep: Snapkeep;
  dc1: ConsulTarget;
  dc2: ConsulTarget;
  federation: Federation;
  state: Awaited<ReturnType<typeof signUp>>;
};

export const test = base.extend<{ page: Page }, { world: World }>({
  world: [
    async ({ browserName: _ }, use) => {
      const federation = await startConsulFederation({ acl: true, dev: true });
      const dc1 = federation.primary.target();
      const dc2 = federation.secondary.target();
      await seedWorld({
        client: dc1,
        keys: 300,
        nodes: 4,
        servicesPerNode: 2,
        sessions: 3,
        acl: true,
        tokens: 2,
      });
      const snapkeep = await startSnapkeep({
        CONSUL_HTTP_ADDR: dc1.httpAddress,
        CONSUL_HTTP_TOKEN: federation.managementToken ?? "",
        // Otherwise, a page on a busy host comes without its data, and the browser loads it again.
        SNAPKEEP_PAGE_WAIT_MS: "60000",
      });
      const state = await signUp(snapkeep);
      await use({ snapkeep, dc1, dc2, federation, state });
      await snapkeep.stop();
      await federation.stop();
    },
    { scope: "worker", timeout: 180_000 },
  ],

  // The page is signed in. Any error in the browser's console fails the test.
  page: async ({ browser, world }, use) => {
    const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl, storageState: world.state });
    const page = await context.newPage();
    const errors = watchConsole(page);
    await use(page);
    await closeContextOf(page);
    expect(errors, "errors in the browser's console").toEqual([]);
  },
});

/** Playwright takes a picture of each open page of a closing context, in case the test fails later. */
export async function closeContextOf(page: Page): Promise<void> {
  await page.close();
  await page.context().close();
}

/** @param expected statuses that the test provokes, because the browser logs them as errors. */
export function watchConsole(page: Page, expected: number[] = []): string[] {
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(`${String(error)} on ${page.url()}`));
  page.on("console", (message) => {
    if (message.type() !== "error") return;
    const text = message.text();
    if (expected.some((status) => text.includes(`status of ${status}`))) return;
    errors.push(`${text} ${message.location().url} on ${page.url()}`);
  });
  return errors;
}

export { expect };
