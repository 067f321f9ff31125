import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { z } from "zod";

const requireHere = createRequire(import.meta.url);

/** Next.js would need a compiler to read its settings, so a build contains them. */
export async function preloadBuiltNextConfig(appFolder: string): Promise<void> {
  const file = path.join(appFolder, ".next", "required-server-files.json");
  const { config } = z.object({ config: z.unknown() }).parse(JSON.parse(readFileSync(file, "utf8")));
  process.env.__NEXT_PRIVATE_STANDALONE_CONFIG = JSON.stringify(config);
  // Even a quiet server prints how long the settings took, unless they are in Next's cache already.
  const loader: typeof import("next/dist/server/config.js") = requireHere("next/dist/server/config.js");
  await loader.default("phase-production-server", appFolder, { silent: true });
}
