import { API } from "typescript/sync";

/** The language of the `browserslist` in package.json. Change both together, and docs/install.md. */
const browserLibraries = ["lib.es2025.d.ts", "lib.dom.d.ts"];
/** An unknown name or property. Other errors can follow from the types of server code, which needs a newer library. */
const unknownNameCodes = [2304, 2339, 2503, 2550, 2551, 2552];

/**
 * Checks the types of the files that a browser loads once more, without the functions that only Node has. A tsconfig
 * can't do that, because it would also check the server code that these files take their types from.
 */
export function findTooNewForBrowsers(configFile: string, files: readonly string[]): string[] {
  using compiler = new API();
  const { options } = compiler.parseConfigFile(configFile);
  return compiler
    .createProgram(files, { ...options, lib: browserLibraries })
    .getSemanticDiagnostics(files)
    .filter(({ code }) => unknownNameCodes.includes(code))
    .map(({ fileName, startPosition, text }) => `${fileName}:${(startPosition?.line ?? 0) + 1} ${text}`);
}
