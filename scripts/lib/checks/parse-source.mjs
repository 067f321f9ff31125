import { API } from "typescript/sync";

const compiler = new API();

/**
 * @param {string} file whose ending names the language
 * @param {string} source
 * @returns {import("typescript/ast").SourceFile}
 */
export function parseSource(file, source) {
  using retained = compiler.createSourceFile(file, source);
  return retained.sourceFile;
}
