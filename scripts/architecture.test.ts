import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { toRepoPath } from "./lib/paths.ts";

/**
 * Proves that the checker resolves imports: each of these files breaks one rule, in a small copy of the layout in a
 * temporary folder, and must be reported.
 */
const files = {
  "core/kernel/errors.ts": "export const e = 1;",
  "core/kernel/upward.ts": 'import { r } from "#core/runtime/index.ts"; export const a = r;',
  "core/engine/consul/index.ts": 'export { sibling } from "./sibling.ts";',
  "core/engine/consul/sibling.ts": 'import { i } from "../archive/index.ts"; export const sibling = i;',
  "core/engine/archive/index.ts": 'export { i } from "./inner.ts";',
  "core/engine/archive/inner.ts": "export const i = 1;",
  "core/backup/snapshots/index.ts": 'import { i } from "#core/engine/archive/inner.ts"; export const s = i;',
  "core/backup/snapshots/prisma.ts":
    'import { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3"; export const p = PrismaBetterSqlite3;',
  "core/backup/snapshots/framework.ts": 'import type { ReactNode } from "react"; export type N = ReactNode;',
  "core/backup/snapshots/fake.ts": 'import { f } from "#testing/fake.ts"; export const x = f;',
  "testing/fake.ts": "export const f = 1;",
  "core/runtime/index.ts": 'import { d } from "#core/engine/db/index.ts"; export const r = d;',
  "core/engine/db/index.ts": "export const d = 1;",
  "core/strange/index.ts": "export const u = 1;",
  "core/runtime/strange.ts": 'import { u } from "#core/strange/index.ts"; export const v = u;',
  "core/platform/clusters/one.ts":
    'import { two } from "./two.ts"; export type One = 1; export const one = () => two;',
  "core/platform/clusters/two.ts":
    'import type { One } from "./one.ts"; export const two = (one: One) => one;',
  "core/platform/clusters/lost.ts": 'import { l } from "#core/engine/archive/gone.ts"; export const m = l;',
  "app/page.tsx": 'import { d } from "#core/engine/db/index.ts"; export const y = d;',
  "app/_server/runtime.ts": 'import { d } from "#core/engine/db/index.ts"; export const z = d;',
  "app/button.tsx": '"use client";\nimport { helper } from "#app/helper.ts"; export const b = helper;',
  "core/platform/clusters/names.ts": 'import { l } from "./zoned.ts"; export const n = l;',
  "core/platform/clusters/zoned.ts": 'import { z } from "zod"; export const l = z.string();',
  "app/(console)/clusters/index.ts": "export const c = 1;",
  "app/(console)/clusters/_lib/inner.ts": "export const i = 1;",
  "app/(console)/audit/stranger.ts":
    'import { i } from "#app/(console)/clusters/_lib/inner.ts"; export const a = i;',
  "app/(console)/restores/guest.ts":
    'import { c } from "#app/(console)/clusters/index.ts"; export const g = c;',
  "app/(console)/schedules/upward.ts": 'import { c } from "../clusters/index.ts"; export const s = c;',
  "app/(console)/alerts/sibling.ts": 'import { c } from "../clusters/index.ts"; export const a = c;',
  "app/(console)/strange/page.tsx": 'import { c } from "../clusters/index.ts"; export const p = c;',
  "app/_ui/nosy.ts": 'import { c } from "#app/(console)/clusters/index.ts"; export const u = c;',
  "app/_client/upward.ts": 'import { u } from "#app/_ui/nosy.ts"; export const k = u;',
  "app/list.tsx": '"use client";\nimport { n } from "#core/platform/clusters/names.ts"; export const t = n;',
  "app/helper.ts": 'import { d } from "#core/engine/db/index.ts"; export const helper = d;',
  "app/lazy.tsx": '"use client";\nexport const l = () => import("./again.ts");',
  "app/again.ts": 'export * from "./helper.ts";',
  "app/both.tsx":
    '"use client";\nimport type { T } from "./helper.ts"; import "./helper.ts"; export type B = T;',
  "app/typed.tsx": '"use client";\nimport type { T } from "./helper.ts"; export type U = T;',
  "app/default.tsx": '"use client";\nimport h, { type T } from "./helper.ts"; export const d: T = h;',
  "app/form.tsx": '"use client";\nimport { act } from "./actions.ts"; export const f = act;',
  "app/actions.ts": '"use server";\nimport { helper } from "./helper.ts"; export const act = helper;',
  "app/clock.tsx": '"use client";\nimport "./counts.ts"; export const now = Temporal.Now.instant();',
  "app/counts.ts": "export const counts = Map.groupBy([1], String).getOrInsert('', []);",
  "app/server-clock.ts": "export const now = Temporal.Now.instant();",
  "app/panel.module.css": ".before { margin: 0; }",
  "app/panel.ts": 'import css from "./panel.module.css"; export const p = css.renamed;',
};

const expected = [
  "css-class-exists: app/panel.ts → css.renamed",
  "row-0-kernel: core/kernel/upward.ts → core/runtime/index.ts",
  "row-1-engine/consul: core/engine/consul/sibling.ts → core/engine/archive/index.ts",
  "surface-only: core/backup/snapshots/index.ts → core/engine/archive/inner.ts",
  "prisma-only-in-db-and-stores: core/backup/snapshots/prisma.ts → node_modules/@prisma/adapter-better-sqlite3/dist/index.d.ts",
  "core-is-framework-free: core/backup/snapshots/framework.ts → node_modules/react/index.js",
  "fakes-only-in-tests: core/backup/snapshots/fake.ts → testing/fake.ts",
  "no-unlisted-core-folder: core/runtime/strange.ts → core/strange/index.ts",
  "no-cycles: core/platform/clusters/one.ts → core/platform/clusters/two.ts → core/platform/clusters/one.ts",
  "no-unresolved: core/platform/clusters/lost.ts → #core/engine/archive/gone.ts",
  "only-app-server-enters-core: app/page.tsx → core/engine/db/index.ts",
  "app-server-enters-through-runtime: app/_server/runtime.ts → core/engine/db/index.ts",
  "names-stand-alone: core/platform/clusters/names.ts → core/platform/clusters/zoned.ts",
  "features-meet-at-their-index: app/(console)/audit/stranger.ts → app/(console)/clusters/_lib/inner.ts",
  "console-row-3-schedules: app/(console)/schedules/upward.ts → app/(console)/clusters/index.ts",
  "console-row-4-alerts: app/(console)/alerts/sibling.ts → app/(console)/clusters/index.ts",
  "no-unlisted-console-folder: app/(console)/strange/page.tsx → app/(console)/clusters/index.ts",
  "shared-knows-no-feature: app/_ui/nosy.ts → app/(console)/clusters/index.ts",
  "client-below-ui: app/_client/upward.ts → app/_ui/nosy.ts",
];

let folder: string;
let status: number | null;
/** The violations as `rule: from → to`. */
let violations: string[];

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), "snapkeep-architecture-"));
  cpSync(toRepoPath("package.json"), path.join(folder, "package.json"));
  symlinkSync(toRepoPath("node_modules"), path.join(folder, "node_modules"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const ended = spawnSync(process.execPath, [toRepoPath("scripts/architecture.ts"), "app", "core"], {
    cwd: folder,
  });
  status = ended.status;
  // The packages are linked, so the checker reports their real paths.
  violations = String(ended.stdout)
    .replace(/(?<=→ )[^→\n]*\/(?=node_modules\/)/g, "")
    .split("\n");
}, 120_000);

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("the architecture checker", () => {
  it("reports each planted violation, package imports with .ts endings included", () => {
    expect(status).toBe(1);
    for (const one of expected) expect(violations).toContain(one);
    expect(violations.filter((one) => one.includes("guest.ts"))).toEqual([]);
  });

  it("reports a client file that loads the database or zod through other files, but not through types or actions", () => {
    const chains = violations.flatMap((one) => one.split("client-never-reaches-server: ").slice(1));
    expect(chains.sort()).toEqual([
      "app/both.tsx → app/helper.ts → core/engine/db/index.ts",
      "app/button.tsx → app/helper.ts → core/engine/db/index.ts",
      "app/default.tsx → app/helper.ts → core/engine/db/index.ts",
      "app/lazy.tsx → app/again.ts → app/helper.ts → core/engine/db/index.ts",
      expect.stringMatching(/^app\/list.tsx → .*names.ts → .*zoned.ts → node_modules\/zod\//),
    ]);
  });

  it("reports a function that the browsers lack, but only in files that they load", () => {
    expect(violations.filter((one) => one.startsWith("browsers-have-it: ")).sort()).toEqual([
      expect.stringMatching(/app\/clock.tsx:2 .*'Temporal'/),
      expect.stringMatching(/app\/counts.ts:1 .*'getOrInsert'/),
    ]);
  });
});
