import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { z } from "zod";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { readSettingsFile, settingsFileSchema } from "./read-settings-file.ts";

let folder: string;
beforeEach(() => {
  folder = makeTempFolder("snapkeep-settings-");
});
afterEach(() => removeTempFolder(folder));

it("a secret is read from its file, but a CA file is kept as a path", () => {
  const secret = path.join(folder, "slack");
  writeFileSync(secret, "https://hooks.example.com/x\n");
  const file = path.join(folder, "settings.json");
  const config = { kind: "slack", urlFile: secret, caFile: "/etc/ssl/company.pem" };
  writeFileSync(file, JSON.stringify({ channels: [{ name: "on call", config }] }));
  expect(readSettingsFile(file).settings.channels[0]?.config).toEqual({
    kind: "slack",
    url: "https://hooks.example.com/x",
    caFile: "/etc/ssl/company.pem",
  });
});

function readDoubts(text: string): string[] {
  const file = path.join(folder, "settings.json");
  writeFileSync(path.join(folder, "json"), '{"SecretID":"hunter2"}');
  writeFileSync(file, text.replaceAll("FOLDER", folder));
  return readSettingsFile(file).doubts;
}
const prod = 'name: "prod", addresses: ["a:8500"]';

it.each([
  [
    '{ schedules: [\n{ cluster: "prod", cron: "@daily" },\n/* a, {\n */ { cluster: "prod", cron: "@hourly" }] }',
    "schedules has two entries for prod, in lines 2 and 4",
  ],
  [
    '{ retention: [{ cluster: "a", datacenter: "dc1" },\r\n{ cluster: "a" },\r\n{ cluster: "a", datacenter: "dc1" }] }',
    "retention has two entries for a/dc1, in lines 1 and 3",
  ],
  [`{ clusters: [{ ${prod} }, { ${prod} }] }`, "clusters has two entries for prod, in lines 1 and 1"],
  ['{ "schedules": [], // "x": 1\n\n schedules: [] }', "schedules is set twice, in lines 1 and 3"],
  [
    `{ retention: [{ cluster: "a,\\"}", daily: 30,\n'daily': 3 }] }`,
    "retention.0.daily is set twice, in lines 1 and 2",
  ],
  [
    '{ destinations: [{ name: "a",\nrules: { last: 1, montly: 12 } }] }',
    "destinations.0.rules.montly in line 2 is an unknown field",
  ],
  [
    `{ clusters: [{ ${prod}, tokenFile: "FOLDER/json" }] }`,
    "the file of clusters.0.tokenFile must contain only a token",
  ],
  [
    `{ clusters: [{ ${prod}, httpAuth: "a:b", httpAuthFile: "FOLDER/json" }] }`,
    "clusters.0.httpAuthFile and httpAuth set the same value",
  ],
])("nothing is dropped silently from %j", (text, doubt) => {
  expect(readDoubts(text)).toEqual([doubt]);
});

it("an HCL file is refused with an error that says it is HCL", () => {
  expect(() => readDoubts('# nightly\nsnapshot_agent {\n  token = "hunter2"\n}')).toThrow(/: it is HCL, /);
});

it("the manual lists every field", () => {
  const manual = readFileSync("docs/settings.md", "utf8").split("### The fields of the file")[1] ?? "";
  const names = new Set<string>();
  JSON.stringify(z.toJSONSchema(settingsFileSchema, { io: "input" }), (key, value) => {
    if (key === "properties") for (const name of Object.keys(value)) names.add(name);
    return value;
  });
  // The API's other way to enter `config`.
  names.delete("placeChanges");
  expect(names.size).toBeGreaterThan(60);
  expect([...names].filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});
