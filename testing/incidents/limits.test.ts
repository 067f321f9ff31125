import { expect, it } from "vitest";
import { readPage } from "../manual.ts";
import { limits } from "./limits.ts";

it.each(Object.entries(limits))("the manual names the limit %s", (_, [page, words]) => {
  expect(readPage(`${page}.md`).replace(/\s+/g, " ")).toContain(words);
});
