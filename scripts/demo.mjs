// npm run demo, and `snapkeep demo` in a checkout: builds Snapkeep if necessary, and runs the demo.
import { ensureBuilt } from "./build.mjs";
import { checkoutPrograms } from "./lib/demo/demo-checkout.mjs";
import { runDemo } from "./lib/demo/demo-run.mjs";
import { toRepoPath } from "./lib/paths.mjs";
import { runMain } from "./lib/script-error.mjs";

await runMain(() =>
  runDemo(process.argv.slice(process.argv[2] === "demo" ? 3 : 2), {
    command: "npm run demo",
    build: ensureBuilt,
    server: toRepoPath("dist", "main.mjs"),
    ...checkoutPrograms,
  }),
);
