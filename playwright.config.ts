import { defineConfig, devices } from "@playwright/test";
import { cores } from "./testing/cores.ts";

// A browser that calls home slows the tests down where there is no network, and adds errors that aren't ours.
const quiet = [
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-quic",
  "--no-first-run",
];
// A page lives for a second or two. Optimizing its scripts costs more than it saves in that time.
const frugal = ["--js-flags=--no-opt --no-maglev --single-threaded-gc"];
// The headless shell moves each letter to a whole pixel, which spaces words unevenly in the manual's pictures.
const evenText = process.env.SCREENSHOTS === undefined ? [] : ["--font-render-hinting=none"];
const isRoot = process.getuid?.() === 0;
const chromium = process.env.CHROMIUM_BIN;
const longest = "{datacenter,demo,destinations,in-trouble,installed,screens,two-clusters}.spec.ts";

export default defineConfig({
  testDir: "e2e",
  // Only this folder is emptied at the start; the other results beside it stay.
  outputDir: "test-results/e2e",
  workers: cores,
  // Generous, since two cores may be busy with much else; nothing here measures time.
  timeout: 480_000,
  expect: { timeout: 120_000 },
  forbidOnly: true,
  retries: process.env.CI ? 1 : 0,
  reporter: [
    ["list"],
    ["./scripts/lib/tests/playwright-progress.ts"],
    ["json", { outputFile: "test-results/e2e.json" }],
  ],
  use: {
    ...devices["Desktop Chrome"],
    launchOptions: {
      ...(chromium === undefined ? {} : { executablePath: chromium }),
      // Chromium's sandbox doesn't work as root.
      chromiumSandbox: !isRoot,
      args: [...quiet, ...frugal, ...evenText, ...(isRoot ? ["--no-sandbox"] : [])],
    },
    // Pages show times in the browser's zone, which would otherwise be the developer's.
    timezoneId: "UTC",
    baseURL: process.env.SNAPKEEP_E2E_URL,
    // A trace of every test costs a seventh of the time. A failure has its picture; for more: --trace on.
    trace: "on-first-retry",
    screenshot: "only-on-failure",
    // A field that never comes fails its step, instead of the whole test some minutes later.
    actionTimeout: 120_000,
    // Without a graphics card, every frame of an animation costs the processor. main-job.spec.ts runs with them.
    contextOptions: { reducedMotion: "reduce" },
  },
  // Playwright starts the files by project, and then by name.
  projects: [
    { name: "longest", testMatch: longest },
    { name: "others", testIgnore: longest },
  ],
});
