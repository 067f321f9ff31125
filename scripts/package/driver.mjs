// The SQLite driver is the only native code in a package.
import { createRequire } from "node:module";
import path from "node:path";

export const driverFolder = "node_modules/better-sqlite3";

/**
 * @param {string} app a folder with the programs
 * @returns {string | null} why the driver doesn't load there, with a way out
 */
export function findDriverFault(app) {
  try {
    const Driver = createRequire(import.meta.url)(path.join(app, driverFolder));
    // The binary is only loaded with the first database.
    new Driver(":memory:").close();
    return null;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return [
      `Could not load the SQLite driver: ${message.split("\n")[0]}`,
      "It needs x64 or arm64, and macOS or Linux with glibc 2.34 or musl. If this host has that, install Snapkeep again.",
      'For other hosts, see "Supported hosts" in docs/install.md.',
    ].join("\n");
  }
}
