// npm run demo, and `snapkeep demo` in a checkout: builds Snapkeep if necessary, and runs the demo.
import { ensureBuilt } from "./build.mjs";
import { inCheckout } from "./lib/demo-checkout.mjs";
import { runDemo } from "./lib/demo-run.mjs";
import { inRepo } from "./lib/paths.mjs";
import { runMain } from "./lib/trouble.mjs";

await runMain(() =>
  runDemo(process.argv.slice(process.argv[2] === "demo" ? 3 : 2), {
    command: "npm run demo",
    build: ensureBuilt,
    server: inRepo("dist", "main.mjs"),
    ...inCheckout,
  }),
);
