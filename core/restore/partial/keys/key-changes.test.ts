import { describe, expect, it } from "vitest";
import { inferTransactionResults, type KeyChange } from "./key-changes.ts";
import type { LiveKvEntry } from "./kv-json.ts";

const to = { value: Buffer.from("wanted"), flags: "0" };
const change = (n: number): KeyChange => ({ n, key: Buffer.from(`k${n}`), index: 5, to });
const at = (index: number, value = "wanted"): LiveKvEntry => ({
  index,
  flags: "0",
  value: Buffer.from(value),
  session: "",
  lockIndex: 0,
});
const done = (index: number) => ({ kind: "done", index });

describe("after a lost response", () => {
  const two = [change(1), change(2)];

  it("keys with the right values at one index were written by Snapkeep", () => {
    expect(inferTransactionResults(two, [at(9), at(9)])).toEqual([done(9), done(9)]);
    expect(inferTransactionResults([...two, change(3)], [at(9), "hidden", at(9)])).toEqual([
      done(9),
      { kind: "hidden" },
      done(9),
    ]);
  });

  it("keys with the right values at several indexes may be another client's: no index is stored", () => {
    expect(inferTransactionResults(two, [at(9), at(10)])).toEqual([done(0), done(0)]);
    expect(inferTransactionResults(two, [at(9), at(5, "before")])).toEqual([done(0), { kind: "untouched" }]);
    expect(inferTransactionResults(two, [at(9), at(9, "other")])).toEqual([done(0), { kind: "moved" }]);
    expect(inferTransactionResults(two, [at(9), "absent"])).toEqual([done(0), { kind: "moved" }]);
  });

  it("a single key with the right value doesn't prove that Snapkeep wrote it", () => {
    expect(inferTransactionResults([change(1)], [at(9)])).toEqual([done(0)]);
    expect(inferTransactionResults(two, [at(9), "hidden"])).toEqual([done(0), { kind: "hidden" }]);
  });

  it("deleted keys count as done, regardless of who deleted them", () => {
    expect(inferTransactionResults([{ ...change(1), to: null }], ["absent"])).toEqual([done(0)]);
  });
});
