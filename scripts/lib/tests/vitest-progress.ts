import { formatFilesLeftLine } from "./files-left.ts";

/** A reporter for Vitest that counts down the test files. */
export default class VitestProgress {
  #total = 0;
  #ended = 0;

  onTestRunStart(files: readonly unknown[]): void {
    this.#total = files.length;
    console.log(formatFilesLeftLine(this.#total, this.#total));
  }

  onTestModuleEnd(): void {
    this.#ended += 1;
    console.log(formatFilesLeftLine(this.#total - this.#ended, this.#total));
  }
}
