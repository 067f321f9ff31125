import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";

const inRepo = (name: string) => fileURLToPath(new URL(`../${name}`, import.meta.url));

/** Prepares the installation like Snapkeep's own package, without the build, which takes minutes. */
const prepare = `
import { writeFileSync } from "node:fs";
import { leaveGlobalInstall } from "./global-place.ts";
leaveGlobalInstall(process.cwd());
writeFileSync("built.mjs", "#!/usr/bin/env node\\nconsole.log('new')");`;

it("npm install --global git+file://… replaces an installed version by the new one, complete and in its own folder", () => {
  const folder = makeTempFolder("snapkeep-global-");
  const [before, repository] = [path.join(folder, "before"), path.join(folder, "repository")];
  const run = (cwd: string, command: string, ...args: string[]): string =>
    execFileSync(command, args, {
      cwd,
      env: { NODE_ENV: "test", PATH: process.env.PATH, HOME: folder },
      encoding: "utf8",
      stdio: ["ignore", "pipe", "pipe"],
    });
  const writePackage = (cwd: string, version: string, scripts: object) => {
    mkdirSync(cwd);
    const manifest = { name: "snapkeep", version, type: "module", bin: "built.mjs", files: ["built.mjs"] };
    writeFileSync(path.join(cwd, "package.json"), JSON.stringify({ ...manifest, scripts }));
  };
  // npm 12 installs from git only with this option.
  const allowed = Number(run(folder, "npm", "--version").split(".")[0]) > 11 ? ["--allow-git=root"] : [];
  const install = (what: string) =>
    run(folder, "npm", "install", "--global", "--prefix", folder, "--offline", ...allowed, what);
  const installed = () => run(folder, path.join(folder, "bin", "snapkeep"));

  writePackage(before, "1.0.0", {});
  writeFileSync(path.join(before, "built.mjs"), "#!/usr/bin/env node\nconsole.log('before')");
  run(before, "npm", "pack", "--silent");
  install(path.join(before, "snapkeep-1.0.0.tgz"));
  expect(installed()).toBe("before\n");

  const { scripts } = JSON.parse(readFileSync(inRepo("package.json"), "utf8"));
  writePackage(repository, "2.0.0", { prepare: scripts.prepare.replaceAll(/scripts\/\w+\//g, "") });
  writeFileSync(path.join(repository, "prepare.ts"), prepare);
  copyFileSync(inRepo("scripts/package/global-place.ts"), path.join(repository, "global-place.ts"));
  copyFileSync(inRepo("scripts/lib/require-node.mjs"), path.join(repository, "require-node.mjs"));
  run(repository, "git", "init", "--quiet");
  run(repository, "git", "add", ".");
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
  run(repository, "git", ...author, "commit", "--quiet", "--message", "new");
  install(`git+file://${repository}`);
  // npm clears its cache now and then.
  rmSync(path.join(folder, ".npm"), { recursive: true });
  expect(installed()).toBe("new\n");
  removeTempFolder(folder);
});
