// npm run demo, and `snapkeep demo` in a checkout: builds Snapkeep if necessary, and runs the demo.
import { ensureBuilt } from "./build.ts";
import { checkoutPrograms } from "./lib/demo/demo-checkout.ts";
import { runDemo } from "./lib/demo/demo-run.ts";
import { toRepoPath } from "./lib/paths.ts";
import { runMain } from "./lib/script-error.ts";

await runMain(() =>
  runDemo(process.argv.slice(process.argv[2] === "demo" ? 3 : 2), {
    command: "npm run demo",
    build: ensureBuilt,
    server: toRepoPath("dist", "main.mjs"),
    ...checkoutPrograms,
  }),
);
