import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type { default as Axe, RunOptions } from "axe-core";
import { expect } from "./fixtures.ts";

export const desktop = { width: 1440, height: 900 };
export const laptop = { width: 1366, height: 730 };
export const phone = { width: 390, height: 844 };
/** For pages whose layout changes several times between a phone and a desktop. */
export const everyWidth = [phone, { width: 768, height: 900 }, { width: 1024, height: 900 }, desktop];

/**
 * Checks that the current page fits and is accessible on a desktop and on a phone. Loads it only once.
 *
 * Contrast costs more than all other rules together, and the width changes the layout but not the colors. So it is
 * checked at the largest size, light and dark. screens.spec.ts also checks it on a phone, which has parts of its own.
 * @param where describes the page in error messages.
 */
export async function expectGoodLooks(page: Page, where: string, sizes = [desktop, phone]): Promise<void> {
  const widest = Math.max(...sizes.map(({ width }) => width));
  for (const size of sizes) {
    await expectToFit(page, where, size);
    for (const check of size.width === widest ? [checks.light, checks.dark] : [checks.layout])
      await expectAccessible(page, `${where}, ${size.width} px`, check);
  }
}

export const expectGoodLooksOnDesktop = (page: Page, where: string) =>
  expectGoodLooks(page, where, [desktop]);
export const expectGoodLooksOnPhone = (page: Page, where: string) => expectGoodLooks(page, where, [phone]);

/** axe's own script, injected once per page, which takes half as long as a check. */
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const wcag = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];
type Check = RunOptions & { colorScheme: "light" | "dark" };
const checks = {
  light: { colorScheme: "light", runOnly: wcag },
  // The dark scheme changes only colors, so it needs only the rules about them.
  dark: { colorScheme: "dark", runOnly: ["color-contrast", "link-in-text-block"] },
  layout: { colorScheme: "light", runOnly: wcag, rules: { "color-contrast": { enabled: false } } },
} satisfies Record<string, Check>;

async function expectAccessible(page: Page, where: string, { colorScheme, ...chosen }: Check): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator("html")).toHaveAttribute("data-mantine-color-scheme", colorScheme);
  // Passed rules are counted anyway. Describing each of their elements takes a sixth of the time.
  const options: RunOptions = { ...chosen, resultTypes: ["violations"] };
  await untilNothingMoves(page);
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axeSource);
  const words = await page.evaluate(async (options) => {
    const { axe } = window as unknown as { axe: typeof Axe };
    const { violations } = await axe.run(document, options);
    return violations.map(({ id, nodes }) => {
      const first = nodes.slice(0, 3).map(({ html }) => html);
      return `${id}: ${first.join(" | ")}`;
    });
  }, options);
  expect(words, `${where}, ${colorScheme}`).toEqual([]);
}

export async function expectToFit(page: Page, name: string, size: typeof phone): Promise<void> {
  const where = `${name}, ${size.width} px`;
  await page.setViewportSize(size);
  const wider = () => page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  await expect.poll(wider, { message: `${where} is wider than the screen` }).toBeLessThanOrEqual(0);
  // The touch area of a button can extend a few pixels beyond its panel.
  const squeezed = () =>
    page.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>("main > *")]
        .filter(
          (one) => one.scrollHeight > one.clientHeight + 8 && getComputedStyle(one).overflowY === "visible",
        )
        .map((one) => (one.textContent ?? "").slice(0, 80)),
    );
  await expect.poll(squeezed, { message: `${where} has parts that overlap the next one` }).toEqual([]);
}

/** On a desktop, no text ends in an ellipsis, and nothing but the page itself scrolls sideways. */
export async function expectNothingCut(page: Page, where: string): Promise<void> {
  await page.setViewportSize(desktop);
  const cut = () =>
    page.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>("main *")]
        .filter(
          (one) =>
            // Text for screen readers is one pixel wide.
            one.clientWidth > 1 &&
            one.scrollWidth > one.clientWidth + 1 &&
            getComputedStyle(one).overflowX !== "visible",
        )
        // A row of the history and the evidence of an audit entry get one line, so a long text is in its tooltip.
        .filter((one) => one.closest('table[aria-label$="snapshots" i] [title]') === null)
        .filter((one) => !one.matches('table[aria-label="Audit log entries"] [title]'))
        // So does a restore, whose reason is cut first.
        .filter(
          (one) =>
            !one.matches('section:is([aria-label="Restores"], [aria-label="Waiting for approval"]) [title]'),
        )
        .map((one) => (one.textContent ?? "").slice(0, 80))
        .filter((text) => text !== ""),
    );
  await expect.poll(cut, { message: `${where} cuts these texts` }).toEqual([]);
}

/** A dialog that fades in has weaker colors and therefore less contrast. */
async function untilNothingMoves(page: Page): Promise<void> {
  // Endless animations, such as a loading indicator, don't count.
  const moving = () =>
    page.evaluate(
      () =>
        document
          .getAnimations()
          .filter(
            ({ playState, effect }) =>
              playState === "running" && effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY,
          ).length,
    );
  await expect.poll(moving, { message: "movements that go on" }).toBe(0);
}
