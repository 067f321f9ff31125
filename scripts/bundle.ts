// Bundles one program without the console, which tests can then start.
//
//   node scripts/bundle.ts FOLDER               the single-file command
//   node scripts/bundle.ts FOLDER NAME SOURCE   another program, with the files that it loads
import { bundleCommand, bundleInto, companionPrograms } from "./lib/build/bundle.ts";

const [folder, name, source = ""] = process.argv.slice(2);
if (folder === undefined) throw new Error("Name the folder for the bundle.");
if (name === undefined) await bundleCommand(folder);
else await bundleInto(folder, { [name]: source, ...companionPrograms });
