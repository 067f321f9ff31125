import { expect, it } from "vitest";
import { parseSummaryChanges } from "#core/inspect/changes/index.ts";
import { buildSummaryColumns, listKeys, type MadeUpChanges } from "#testing/data/summaries.ts";
import { toPlainText } from "../phrase.ts";
import { describeChanges } from "./change-text.ts";

const shop = listKeys("config/prod/shop/", 3);
const billing = listKeys("config/prod/billing/", 1);

it.each<[string, MadeUpChanges]>([
  ["3 keys changed in config/prod/shop/, 1 in config/prod/billing/", { keys: [...shop, ...billing] }],
  [
    "3 keys changed, 1 added in config/prod/shop/, 1 changed in config/prod/billing/",
    { keys: [...shop, ...billing, ["config/prod/shop/new", "added"]] },
  ],
  [
    "3 keys changed in config/prod/shop/, 2 in mail/, 1 in config/prod/billing/",
    { keys: [...shop, ...billing, ...listKeys("mail/", 2)] },
  ],
  [
    "1 key changed in apps/a0/, 1 in apps/a1/, 78 elsewhere in apps/",
    { keys: listKeys("apps/a{n}/port", 80) },
  ],
  [
    "80 keys changed in config/prod/big/, 1 in config/prod/billing/",
    { keys: [...listKeys("config/prod/big/g{n}/port", 80), ...billing] },
  ],
  ["1 key changed in a0/, 1 in a1/, 3 elsewhere", { keys: listKeys("a{n}/port", 5) }],
  ["3 keys changed in config/prod/shop/, 1 elsewhere", { keys: [...shop, ["motd", "changed"]] }],
  ["9 keys deleted from shop/beats/", { keys: listKeys("shop/beats/old-{n}", 9, "removed") }],
  ["4 keys added in config/prod/new/", { keys: listKeys("config/prod/new/", 4, "added") }],
  ["shop/app.ini changed", { keys: [["shop/app.ini", "changed"]] }],
  ["café changed", { keys: [["café", "changed"]] }],
  ["2 keys changed: k0 and k1", { keys: listKeys("", 2) }],
  ["2 keys added", { keys: listKeys("", 2, "added") }],
  [
    "3 keys changed in config/prod/shop/, 1 config entry changed",
    { keys: shop, records: [{ kind: "config-entry", changed: 1 }] },
  ],
])("a row names the deepest folders: %s", (title, madeUpChanges) => {
  const columns = buildSummaryColumns(madeUpChanges);
  const { changes } = parseSummaryChanges({ id: "s", takenAt: new Date(0), ...columns });
  expect(toPlainText(describeChanges(changes))).toBe(title);
});
