import { expect, test, watchConsole } from "./support/fixtures.ts";
import { admin } from "./support/snapkeep.ts";

test("a wrong password shows an error, the right one opens the console, and signing out ends the session", async ({
  browser,
  world,
}) => {
  const context = await browser.newContext({ baseURL: world.snapkeep.baseUrl });
  const tab = await context.newPage();
  // A page still polls when its session ends. The browser logs the 401.
  const errors = watchConsole(tab, [401]);
  await tab.goto("/");
  await expect(tab).toHaveURL(/\/sign-in/);
  await tab.getByLabel("Username").fill(admin.username);
  await tab.getByLabel("Password", { exact: true }).fill("not the password");
  await tab.getByRole("button", { name: "Sign in" }).click();
  await expect(tab.getByText("Wrong username or password.")).toBeVisible();

  await tab.getByLabel("Password", { exact: true }).fill(admin.password);
  await tab.getByRole("button", { name: "Sign in" }).click();
  await expect(tab.getByRole("link", { name: "Snapshots" }).first()).toBeVisible();
  const jar = await context.cookies();
  expect(jar.every((cookie) => cookie.httpOnly && cookie.sameSite === "Lax")).toBe(true);

  await tab.getByRole("button", { name: new RegExp(admin.username) }).click();
  await tab.getByRole("menuitem", { name: "Sign out" }).click();
  await expect(tab).toHaveURL(/\/sign-in/);
  expect((await tab.request.get("/api/v1/snapshots")).status()).toBe(401);
  expect(errors).toEqual([]);
  await context.close();
});
