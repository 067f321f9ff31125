import { moreAction, stored, take } from "./support/acts.ts";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { signInAs } from "./support/users.ts";

test("the operator of one datacenter sees only that one, and the reasons for disabled actions elsewhere", async ({
  browser,
  page,
  world,
}) => {
  const own = await take(page, { datacenter: "dc1", note: "places, dc1" });
  const foreign = await take(page, { datacenter: "dc2", note: "places, dc2" });

  const storageState = await signInAs(
    world.snapkeep,
    "dc1-only",
    "--role operator --cluster default --datacenter dc1".split(" "),
  );
  const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl, storageState });
  const tab = await context.newPage();
  const errors = watchConsole(tab, [404, 403]);

  await tab.goto("/snapshots");
  await expect(tab.getByRole("cell", { name: /^dc1/ }).first()).toBeVisible();
  await expect(tab.getByRole("cell", { name: /^dc2/ })).toHaveCount(0);
  const { rows } = await stored<{ rows: { id: string }[] }>(tab, "/api/v1/snapshots?limit=200");
  const ids = rows.map((row) => row.id);
  expect([ids.includes(own), ids.includes(foreign)]).toEqual([true, false]);

  await tab.goto(`/snapshots/${own}`);
  await expect(await moreAction(tab, "Pin")).toBeEnabled();
  const download = tab.getByRole("button", { name: /^Download/ });
  await expect(download).toHaveAttribute("aria-disabled", "true");
  await expect(download).toHaveAccessibleDescription("Requires the restorer or administrator role");

  await tab.goto(`/snapshots/${foreign}`);
  await expect(tab.getByText("This snapshot doesn't exist.")).toBeVisible();

  await tab.goto("/audit");
  await expect(tab.getByText(/Requires the auditor or administrator role/).first()).toBeVisible();
  await tab.goto("/clusters");
  await expect(tab.getByRole("button", { name: /^Add cluster/ })).toHaveAttribute("aria-disabled", "true");
  expect(errors).toEqual([]);
  await context.close();
});
