import type { Page } from "@playwright/test";

/** The page of dc1 in the cluster from CONSUL_HTTP_ADDR. */
export const dc1Page = "/datacenters/c-environment/dc1";

/** A datacenter's card on the overview. */
export const cardOf = (page: Page, label: string) => page.getByRole("region", { name: label, exact: true });

/** The parts of a datacenter's page. */
export function partsOf(page: Page) {
  const region = (name: string) => page.getByRole("region", { name, exact: true });
  const [summary, timeline] = [region("Summary"), region("Timeline")];
  return {
    summary,
    headline: summary.getByRole("heading", { level: 1 }),
    /** Its `data-tone` is the color of the status. */
    glyph: summary.locator("[data-tone]").first(),
    /** Selects an action in the status's menu. */
    async choose(name: string): Promise<void> {
      await summary.getByRole("button", { name: "More actions" }).click();
      await summary.getByRole("menuitem", { name }).click();
    },
    facts: region("Protection"),
    timeline,
    now: timeline.getByRole("listitem").first(),
    picked: region("Picked snapshot"),
    steps: region("Next steps"),
  };
}
