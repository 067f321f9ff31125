import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type { default as Axe, RunOptions } from "axe-core";
import { expect } from "./fixtures.ts";

const desktop = { width: 1440, height: 900 };
const phone = { width: 390, height: 844 };
/** For pages whose layout changes several times between a phone and a desktop. */
export const everyWidth = [phone, { width: 768, height: 900 }, { width: 1024, height: 900 }, desktop];

/**
 * Checks that the current page fits and is accessible on a desktop and on a phone, light and dark. Loads it only once,
 * because loading takes longer than checking.
 * @param where describes the page in error messages.
 */
export async function expectGoodLooks(page: Page, where: string, sizes = [desktop, phone]): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size);
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      await expect(page.locator("html")).toHaveAttribute("data-mantine-color-scheme", colorScheme);
      const look = `${where}, ${colorScheme}, ${size.width} px`;
      await expectToFit(page, look);
      await expectAccessible(page, look, rules[colorScheme]);
    }
  }
}

export const expectGoodLooksOnDesktop = (page: Page, where: string) =>
  expectGoodLooks(page, where, [desktop]);
export const expectGoodLooksOnPhone = (page: Page, where: string) => expectGoodLooks(page, where, [phone]);

/** axe's own script, injected once per page, which takes half as long as a check. */
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
/** The dark scheme changes only colors, so it needs only the rules about them. */
const rules = {
  light: ["wcag2a", "wcag2aa", "wcag21aa", "wcag22aa"],
  dark: ["color-contrast", "link-in-text-block"],
};

async function expectAccessible(page: Page, where: string, runOnly: string[]): Promise<void> {
  // Passed rules are counted anyway. Describing each of their elements takes a sixth of the time.
  const options: RunOptions = { runOnly, resultTypes: ["violations"] };
  await untilComplete(page);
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
  expect(words, where).toEqual([]);
}

async function expectToFit(page: Page, where: string): Promise<void> {
  const wider = () => page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  await expect.poll(wider, { message: `${where} is wider than the screen` }).toBeLessThanOrEqual(0);
  // The touch area of a button can extend a few pixels beyond its panel.
  const squeezed = () =>
    page.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>("main > *, main > [data-frame] > *")]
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
        .map((one) => (one.textContent ?? "").slice(0, 80))
        .filter((text) => text !== ""),
    );
  await expect.poll(cut, { message: `${where} cuts these texts` }).toEqual([]);
}

/**
 * Server-rendered fieldsets are disabled until their code is loaded (`LazyContent`). Below the window and in a closed
 * `Fold`, they stay that way.
 */
export async function untilComplete(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    [...document.querySelectorAll("fieldset:disabled > *")].every(
      (one) =>
        one.closest("details:not([open])") !== null || one.getBoundingClientRect().top >= window.innerHeight,
    ),
  );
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
