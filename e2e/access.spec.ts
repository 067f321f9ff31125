import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, test, watchConsole } from "./support/fixtures.ts";
import { admin } from "./support/snapkeep.ts";

/** All pages, found in the folders, so that new ones are included. */
function allPages(): string[] {
  return readdirSync("app", { recursive: true, encoding: "utf8" })
    .filter((file) => path.basename(file) === "page.tsx")
    .map((file) => {
      const parts = path
        .dirname(file)
        .split(path.sep)
        .filter((part) => !/^\(.*\)$/.test(part) && part !== ".");
      return `/${parts.map((part) => part.replace(/^\[.*\]$/, "s-000000000000")).join("/")}`;
    });
}

/** The manual is needed when signing in fails, and has nothing of this installation. */
const open = ["/sign-in", "/setup", "/manual", "/manual/s-000000000000"];

for (const page of allPages().filter((path) => !open.includes(path))) {
  test(`${page} is not shown without a session`, async ({ world }) => {
    const answer = await fetch(`${world.snapkeep.baseUrl}${page}`, { headers: { accept: "text/html" } });
    expect(new URL(answer.url).pathname).toBe("/sign-in");
  });
}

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
