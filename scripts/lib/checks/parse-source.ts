import type { SourceFile } from "typescript/ast";
import { API } from "typescript/sync";

const compiler = new API();

/** @param file whose ending names the language */
export function parseSource(file: string, source: string): SourceFile {
  using retained = compiler.createSourceFile(file, source);
  return retained.sourceFile;
}
