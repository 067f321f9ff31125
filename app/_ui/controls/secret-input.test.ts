import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

const passwordField = /PasswordInput\b(?!:)|PlainPasswordField|type="password"/;
const forOwnPassword =
  /^app\/(sign-in\/|\(console\)\/account\/|setup\/_components\/admin-step|_ui\/controls\/plain-field)/;

it("only the forms for a user's own password have a password field that isn't a SecretInput", () => {
  const others = readdirSync("app", { recursive: true })
    .map((name) => `app/${name}`)
    .filter((file) => file.endsWith(".tsx") && !forOwnPassword.test(file));
  expect(others.filter((file) => passwordField.test(readFileSync(file, "utf8")))).toEqual([
    "app/_ui/controls/secret-input.tsx",
  ]);
});
