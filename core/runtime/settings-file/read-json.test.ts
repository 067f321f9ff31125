import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { readAgentFile } from "./agent.ts";
import { readSettingsFile } from "./read-settings-file.ts";

let folder: string;
beforeAll(() => {
  folder = makeTempFolder("snapkeep-json-");
});
afterAll(() => removeTempFolder(folder));

const catchMessage = (work: () => unknown): string => {
  try {
    work();
  } catch (error) {
    return String(error);
  }
  return "read";
};

it.each([
  ["a value without quotes", '{\n  "token": hunter2\n}', "line 2, column 12"],
  ["a missing quote", '{"token: "hunter2"}', "line 1, column 11"],
  ["a missing comma", '{"a": 1\n "token": "hunter2"}', "line 2, column 2"],
  ["a comma too many", '{"token": "hunter2",,}', "line 1, column 21"],
  ["a string over two lines", '{\r\n"a": [1, "hunter2\r\n"]}', "line 2, column 18"],
  ["an end that is missing", '{"token": "hunter2"', "line 1, column 20"],
  ["a text behind the end", '{"token": "x"} hunter2', "line 1, column 16"],
  ["nothing", "", "line 1, column 1"],
])(
  "the error for a settings file with %s has the position, but never the file's text",
  (_words, text, position) => {
    const file = path.join(folder, "settings.json");
    writeFileSync(file, text);
    for (const read of [() => readSettingsFile(file), () => readAgentFile(file, "prod")]) {
      const message = catchMessage(read);
      expect(message).toContain(`not valid JSON at ${position}`);
      expect(message).not.toMatch(/hunt|ter2/);
    }
  },
);

it("an invalid value isn't repeated in the error", () => {
  const file = path.join(folder, "settings.json");
  const channel = { name: "ops", config: { kind: "webhook", url: "https://a.example", secret: "hunter2" } };
  const cluster = { name: "prod", addresses: ["user:hunter2@10.0.0.1:8500"] };
  const destination = {
    name: "x",
    config: { kind: "azure", account: "acme", container: "a", key: "hunter2" },
  };
  for (const settings of [
    { channels: [channel] },
    { clusters: [cluster] },
    { destinations: [destination] },
  ]) {
    writeFileSync(file, JSON.stringify(settings));
    const message = catchMessage(() => readSettingsFile(file));
    expect(message).toContain("Invalid settings in");
    expect(message).not.toContain("hunter2");
  }
});
