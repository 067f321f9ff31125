import { expect, it } from "vitest";
import { readServeArguments } from "./serve-arguments.mjs";

it.each([
  [["--port", "8080", "--host", "0.0.0.0"], { SNAPKEEP_PORT: "8080", SNAPKEEP_HOST: "0.0.0.0" }],
  [["--port=8080", "--host=::1"], { SNAPKEEP_PORT: "8080", SNAPKEEP_HOST: "::1" }],
  [["--port", " 8080 "], { SNAPKEEP_PORT: "8080" }],
  [[], {}],
])("serve %j sets the host and port that it names", (args, env) => {
  expect(readServeArguments(args)).toEqual({ env, unknown: [] });
});

it.each([
  [["--port"], "--port needs a value."],
  [["--port="], "--port needs a value."],
  [["--port", "http"], "Invalid value 'http' for --port. Use a whole number from 0 to 65535."],
  [["--port", "65536"], "Invalid value '65536' for --port. Use a whole number from 0 to 65535."],
])("serve %j doesn't start on another port than requested", (args, words) => {
  expect(() => readServeArguments(args)).toThrow(words);
});

it("`serve` reports unknown arguments, and starts anyway", () => {
  const { env, unknown } = readServeArguments(["--potr", "--data=/srv", "now", "--port", "1"]);
  expect({ env, unknown }).toEqual({ env: { SNAPKEEP_PORT: "1" }, unknown: ["--potr", "--data", "now"] });
});
