// npm run format: formats the sources, sorts their imports, and applies the linter's safe fixes.
import { ensurePackages } from "./lib/install/bootstrap.ts";
import { toRepoPath } from "./lib/paths.ts";
import { runNode } from "./lib/run.ts";
import { runMain } from "./lib/script-error.ts";

await runMain(async () => {
  await ensurePackages();
  const biome = toRepoPath("node_modules/@biomejs/biome/bin/biome");
  const { code } = await runNode([biome, "check", "--write", ...process.argv.slice(2)], { show: true });
  process.exitCode = code ?? 1;
});
