import { expect, it } from "vitest";
import { findUncheckedJson } from "./unchecked-json.ts";

it.each([
  "const a = JSON.parse(text) as Silence[];",
  "const a = JSON.parse(text) as unknown as Silence[];",
  "const a: Silence[] = JSON.parse(text);",
  "return JSON.parse(text);",
  "const a = { parts: JSON.parse(text) };",
  "use(JSON.parse(text).snapshot);",
  "const b: unknown = 1; const a = JSON.parse(text);",
])("reports %s", (line) => {
  expect(findUncheckedJson(`run();\n${line}`)).toEqual([2]);
});

it.each([
  "return answer.parse(JSON.parse(text));",
  "const a: unknown = JSON.parse(text);",
  "let a: unknown;\ntry {\n  a = JSON.parse(text);",
  "return JSON.parse(text) as unknown;",
])("accepts %s", (source) => {
  expect(findUncheckedJson(source)).toEqual([]);
});
