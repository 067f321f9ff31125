import { mkdirSync, readdirSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import { expect, it } from "vitest";
import { makeTempFolder } from "#testing/leftovers.ts";
import { removeFormerPrograms } from "./data-folder.ts";

it("leaves the programs of other instances that share the data folder", () => {
  const folder = makeTempFolder("snapkeep-programs-");
  const own = `.program-${hostname()}.${process.pid}.abcdef`;
  const alive = `.program-${hostname()}.${process.ppid}.abcdef`;
  const elsewhere = ".program-other.example.com.4000000.abcdef";
  const names = [own, alive, elsewhere, `.program-${hostname()}.4194305.abcdef`, "archives"];
  for (const name of names) mkdirSync(path.join(folder, name));
  removeFormerPrograms(folder, path.join("/app", own), true);
  expect(readdirSync(folder).sort()).toEqual([own, alive, elsewhere, "archives"].sort());
  removeFormerPrograms(folder, path.join("/app", own), false);
  expect(readdirSync(folder).sort()).toEqual([own, "archives"].sort());
});
