// npm replaces an installed package while its server is running, but the server loads pages and threads on demand. It
// therefore runs from a copy in its data folder.
import { constants, cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import path from "node:path";
import { readFreeBytes } from "../lib/free-bytes.mjs";
import { findDriverFault } from "./driver.mjs";

/** The minimum free space that must remain for snapshots. */
const freeBytesMin = 1e9;
/** core/runtime/database/data-folder.ts finds by this name what a crash has left. */
const prefix = `.program-${hostname()}.${process.pid}.`;
/** @param {string} file */
const isCommand = (file) => /\/snapkeep(?:-admin)?\.mjs$/.test(file);

/**
 * @param {string} app the folder with the programs
 * @param {string} dataFolder
 * @returns {{ folder: string, remove: () => void }} `app` itself if it can't be replaced, if there is no space for a
 * copy, or
 * if the volume doesn't allow programs
 */
export function copyToRun(app, dataFolder) {
  const inPlace = { folder: app, remove: () => {} };
  // The first process of a container: an image is replaced as a whole.
  if (process.pid === 1) return inPlace;
  // The server removes these from a path that doesn't exist. Creating the folder here would make them a part of it.
  if (/^["'`~#]|\s#|\$/.test(dataFolder) && !existsSync(dataFolder)) return inPlace;
  let folder = "";
  const remove = () => folder !== "" && rmSync(folder, { recursive: true, force: true });
  try {
    mkdirSync(dataFolder, { recursive: true, mode: 0o700 });
    if (readFreeBytes(dataFolder) < freeBytesMin) return inPlace;
    folder = mkdtempSync(path.join(path.resolve(dataFolder), prefix));
    const mode = constants.COPYFILE_FICLONE;
    cpSync(app, folder, { recursive: true, mode, filter: (file) => !isCommand(file) });
    // A volume can forbid native code.
    if (findDriverFault(folder) === null) return { folder, remove };
  } catch {
    // The server itself reports an unusable data folder.
  }
  remove();
  return inPlace;
}
