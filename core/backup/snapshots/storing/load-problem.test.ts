import { expect, it } from "vitest";
import { toLoadProblem } from "./load-problem.ts";

const problem = { isCertain: true, title: "Consul 1.21.4 can't load this snapshot again", todo: "" };
const read = (detail: string) => toLoadProblem(JSON.stringify({ ...problem, detail }));

it.each([
  "The snapshot contains sameness groups, an Enterprise feature (sameness-group a). Since 1.16, the Community Edition rejects these entries.",
  "The snapshot contains sameness groups, an Enterprise feature (sameness-group a). The Community Edition rejects these entries since 1.16.",
  "Sameness groups are there, which only Enterprise has (sameness-group a). The community edition knows the kind since 1.16, and refuses every entry of it.",
])("a stored load problem drops the sentences about sameness groups, and keeps the others: %s", (detail) => {
  expect(read(detail)).toBeNull();
  expect(read(`One fault. ${detail} Another.`)).toEqual({ ...problem, detail: "One fault. Another." });
});
