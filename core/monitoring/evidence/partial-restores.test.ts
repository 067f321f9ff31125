import { expect, it } from "vitest";
import { listPartialRestores } from "./partial-restores.ts";

type LogEntry = Parameters<typeof listPartialRestores>[0]["entries"][number];

const march = { from: new Date("2026-03-01"), until: new Date("2026-04-01") };

it.each([
  ["in", 1, march.from],
  ["before", 0, new Date("2026-02-28")],
  ["after", 0, march.until],
])("a partial restore %s the period has %i rows", (_, rows, at) => {
  const entries = [{ action: "recovery.apply", outcome: "intent", at } as LogEntry];
  expect(listPartialRestores({ entries, plans: [], findApproval: () => null }, march)).toHaveLength(rows);
});
