// @ts-nocheck
import { formatFilesLeftLine } from "./files-left.ts";

/** @typedef {import("@playwright/test/reporter").TestCase} TestCase */

/** A reporter for Playwright that counts down the test files. */
export default class PlaywrightProgress {
  /** @type {Set<TestCase>} */
  #waiting = new Set();
  #total = 0;

  /** @param {unknown} _config @param {import("@playwright/test/reporter").Suite} suite */
  onBegin(_config, suite) {
    this.#waiting = new Set(suite.allTests());
    this.#total = this.#countFilesLeft();
    console.log(formatFilesLeftLine(this.#total, this.#total));
  }

  /** @param {TestCase} test */
  onTestEnd(test) {
    const before = this.#countFilesLeft();
    this.#waiting.delete(test);
    if (this.#countFilesLeft() < before) console.log(formatFilesLeftLine(before - 1, this.#total));
  }

  #countFilesLeft() {
    return new Set([...this.#waiting].map((test) => test.location.file)).size;
  }
}
