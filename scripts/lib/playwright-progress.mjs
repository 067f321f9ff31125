import { filesLeftLine } from "./files-left.mjs";

/** @typedef {import("@playwright/test/reporter").TestCase} TestCase */

/** A reporter for Playwright that counts down the test files. */
export default class PlaywrightProgress {
  /** @type {Set<TestCase>} */
  #waiting = new Set();
  #total = 0;

  /** @param {unknown} _config @param {import("@playwright/test/reporter").Suite} suite */
  onBegin(_config, suite) {
    this.#waiting = new Set(suite.allTests());
    this.#total = this.#filesLeft();
    console.log(filesLeftLine(this.#total, this.#total));
  }

  /** @param {TestCase} test */
  onTestEnd(test) {
    const before = this.#filesLeft();
    this.#waiting.delete(test);
    if (this.#filesLeft() < before) console.log(filesLeftLine(before - 1, this.#total));
  }

  #filesLeft() {
    return new Set([...this.#waiting].map((test) => test.location.file)).size;
  }
}
