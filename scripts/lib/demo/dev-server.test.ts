import { expect, it } from "vitest";
import { folderWith } from "../../../testing/fixtures/folder-fixture.ts";
import { explainWhyNoDemo } from "./dev-server.ts";

it.each([{}, { CONSUL_HTTP_ADDR: " " }, { CONSUL_BIN: "consul", SNAPKEEP_PORT: "9000" }])(
  "npm run dev starts the demo with %o",
  (env) => {
    expect(explainWhyNoDemo(env, folderWith({}))).toBeNull();
  },
);

it.each([
  "CONSUL_HTTP_ADDR",
  "SNAPKEEP_SETTINGS",
  "SNAPKEEP_DATA",
  "SNAPKEEP_ARCHIVES",
  "SNAPKEEP_DATABASE_URL",
  "SNAPKEEP_DATABASE_URL_FILE",
])("npm run dev starts no demo if %s is set", (name) => {
  expect(explainWhyNoDemo({ [name]: "own" }, folderWith({}))).toBe(`${name} is set`);
});

it("npm run dev starts no demo if the checkout has a data folder", () => {
  expect(explainWhyNoDemo({}, folderWith({ ".snapkeep/snapkeep.db": "" }))).toMatch(/\.snapkeep exists$/);
});
