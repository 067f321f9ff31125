import type { Reporter, Suite, TestCase } from "@playwright/test/reporter";
import { formatFilesLeftLine } from "./files-left.ts";

/** A reporter for Playwright that counts down the test files. */
export default class PlaywrightProgress implements Reporter {
  #waiting = new Set<TestCase>();
  #total = 0;

  onBegin(_config: unknown, suite: Suite): void {
    this.#waiting = new Set(suite.allTests());
    this.#total = this.#countFilesLeft();
    console.log(formatFilesLeftLine(this.#total, this.#total));
  }

  onTestEnd(test: TestCase): void {
    const before = this.#countFilesLeft();
    this.#waiting.delete(test);
    if (this.#countFilesLeft() < before) console.log(formatFilesLeftLine(before - 1, this.#total));
  }

  #countFilesLeft(): number {
    return new Set([...this.#waiting].map((test) => test.location.file)).size;
  }
}
